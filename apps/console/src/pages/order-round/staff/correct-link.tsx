import { useVisit } from '../../../visit';

/** The link "Correct" in a row of a table. `name` tells users of a screen reader what it corrects. */
export function CorrectLink({ href, name }: { readonly href: string; readonly name: string }) {
  const text = useVisit().t('mend.correct');
  return (
    <a href={href} aria-label={`${text}: ${name}`}>
      {text}
    </a>
  );
}
