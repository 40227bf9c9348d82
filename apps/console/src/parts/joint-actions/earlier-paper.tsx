// Lets a correction keep the paper of the entry that it corrects.
import { Hidden, Input } from '../../components';
import { useVisit } from '../../visit';

interface PaperInputProps {
  /** The paper of the corrected entry. Its address is null if it was erased. */
  readonly earlier?: { readonly uri: string | null; readonly sha256: string } | null | undefined;
  readonly label?: string;
}

/** The field `evidence`. Its form needs the check `citeEarlierPaper`. */
export function PaperInput({ earlier, label }: PaperInputProps) {
  const { t } = useVisit();
  if (!earlier?.uri) return <Input name="evidence" label={label} />;
  return (
    <>
      <Input name="evidence" label={label} hint={t('purchase.correct.keepsPaper')} required={false} />
      <Hidden values={{ 'earlierPaper.uri': earlier.uri, 'earlierPaper.sha256': earlier.sha256 }} />
    </>
  );
}
