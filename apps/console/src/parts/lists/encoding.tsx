import type { Encoding, ListRow } from '@jointly/tables';
import { Notice } from '../../components';
import { useVisit } from '../../visit';
import { ListField } from './fields';

/** A decoder puts this character in place of the bytes that it can't read. */
const replacementCharacter = '\uFFFD';

interface Props extends Encoding {
  readonly rows: readonly ListRow<unknown>[];
}

/** Shows the same words of a text file in each encoding, so that the person can choose the one with the right letters. */
export function EncodingChoice({ chosen, guessed, options, rows }: Props) {
  const { t } = useVisit();
  const damagedRowCount = rows.filter(({ cells }) =>
    cells.some((cell) => `${cell}`.includes(replacementCharacter)),
  ).length;
  const labels = options.map(({ name, sample }) => [name, `${sample} (${t(`list.encodings.${name}`)})`] as const);
  return (
    <>
      {damagedRowCount > 0 && <Notice tone="wait">{t('list.unreadableLetters', { count: damagedRowCount })}</Notice>}
      <ListField
        name="answer.ENCODING"
        label={t('list.encoding')}
        hint={t('list.encodingHelp')}
        value={chosen ?? guessed}
        options={Object.fromEntries(labels)}
      />
    </>
  );
}
