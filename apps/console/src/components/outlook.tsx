// A form's outlook is what the API can say before the form is filled in: whether the viewer may send it, and when it
// needs an impartial third person because an officer's own firm is concerned. forms/outlooks.ts loads it.
import { createContext, type ComponentChildren } from 'preact';
import { useContext } from 'preact/hooks';
import { useVisit, type Outlook } from '../visit';
import type { FormIdentity } from './draft';
import { usePageState } from './page-state';
import { Notice } from './status';

export const useOutlook = (form: FormIdentity): Outlook | undefined => usePageState().outlookOf?.(form);

interface SendableProps extends FormIdentity {
  readonly children: ComponentChildren;
}

/** Shows a form only to those who may send its mutation. Others read who can. */
export function IfSendable({ children, ...form }: SendableProps) {
  const { format } = useVisit();
  const refusal = useOutlook(form)?.refusal;
  return refusal ? <Notice>{format.refusal(refusal)}</Notice> : <>{children}</>;
}

/** The notes of the form around a field. */
export const FormNotes = createContext<Outlook['notes']>([]);

/**
 * Says when the form needs a third person, and what avoids that. With `rule`, it is the one note that belongs below a
 * rare field. The form names such rules in `notesAtFields`, and shows the other notes above its buttons.
 */
export function ThirdPersonNotes({
  rule,
  except = [],
}: {
  readonly rule?: string;
  readonly except?: readonly string[] | undefined;
}) {
  const notes = useContext(FormNotes).filter((note) => (rule ? note.rule === rule : !except.includes(note.rule)));
  return notes.map(({ text }) => <Notice tone="wait">{text}</Notice>);
}
