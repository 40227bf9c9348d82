import type { ResultOf } from 'gql.tada';
import { renderSVG } from 'uqr';
import { graphql } from '../../api/graphql';
import { useVisit } from '../../visit';

/** `note` is the signed checkpoint, and `onPaper` a short form of it to compare by eye. */
export const sealFields = graphql(`
  fragment SealFields on Checkpoint {
    note
    onPaper
  }
`);

interface SealProps {
  /** Null if the viewer may not issue checkpoints. */
  readonly checkpoint: ResultOf<typeof sealFields> | null;
  /** The number of the last event that the paper is about. */
  readonly covers?: number | undefined;
}

/** A signed checkpoint of the log. With the paper, its holder can prove that the events were not changed since. */
export function Seal({ checkpoint, covers }: SealProps) {
  const { t, format } = useVisit();
  if (!checkpoint) return null;
  const { note, onPaper } = checkpoint;
  return (
    <section class="seal">
      <span dangerouslySetInnerHTML={{ __html: renderSVG(note, { border: 2 }) }} />
      <small>
        {t('print.sealHelp')} {covers !== undefined && t('print.entryNumber', { entry: format.number(covers) })}
        <br />
        <code>{onPaper}</code>
      </small>
    </section>
  );
}
