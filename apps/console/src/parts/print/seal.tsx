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
  /** Set if an earlier sheet of the page has the same seal. */
  readonly isCopy?: boolean | undefined;
}

/** A QR code takes 30 kB, so a page has it only once. */
const copyOfCode = '<svg viewBox="0 0 1 1"><use href="#seal" width="1" height="1"/></svg>';

/** A signed checkpoint of the log. With the paper, its holder can prove that the events were not changed since. */
export function Seal({ checkpoint, covers, isCopy }: SealProps) {
  const { t, format } = useVisit();
  if (!checkpoint) return null;
  const { note, onPaper } = checkpoint;
  const code = isCopy ? copyOfCode : renderSVG(note, { border: 2 }).replace('<svg', '<svg id="seal"');
  return (
    <section class="seal">
      <span dangerouslySetInnerHTML={{ __html: code }} />
      <small>
        {t('print.sealHelp')} {covers !== undefined && t('print.entryNumber', { entry: format.number(covers) })}
        <br />
        <code>{onPaper}</code>
      </small>
    </section>
  );
}
