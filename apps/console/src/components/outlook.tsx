// A form's outlook is what the API can say before the form is filled in: whether the viewer may send it, and when it
// needs an impartial third person because an officer's own firm is concerned. forms/outlooks.ts loads it.
import type { ComponentChildren } from 'preact';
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

/** Says when the form needs a third person, and what avoids that. */
export function ThirdPersonNotes(form: FormIdentity) {
  return useOutlook(form)?.notes.map((note) => <Notice tone="wait">{note}</Notice>);
}
