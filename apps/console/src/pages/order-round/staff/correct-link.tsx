import { useVisit } from '../../../visit';

/** "Correct" in a row of a table. `name` says what it corrects, for people who hear the link without its row. */
export function CorrectLink({ href, name }: { readonly href: string; readonly name: string }) {
  const text = useVisit().t('mend.correct');
  return (
    <a href={href} aria-label={`${text}: ${name}`}>
      {text}
    </a>
  );
}
