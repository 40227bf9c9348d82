// A correction cites the paper of the wrong record, unless the person attaches another one.
import type { ResultOf } from 'gql.tada';
import { graphql } from '../../api/graphql';
import { Checkbox, Hidden, Input } from '../../components';
import type { Check } from '../../forms/define-form';
import { readText } from '../../forms/form-text';
import { keepsBooks, useMemberVisit } from '../../visit';

export const earlierPaperFields = graphql(`
  fragment EarlierPaperFields on Evidence {
    path
    uri
    sha256
  }
`);

const prefixFor = (name: string): string => (name === 'evidence' ? 'earlierPaper' : `earlierPaper.${name}`);

interface EarlierPaperProps {
  readonly of: ResultOf<typeof earlierPaperFields> | null | undefined;
  readonly label?: string;
  /** For a second paper in a form, which then needs the check `citingEarlierPaper(name)`. */
  readonly name?: string;
  /** Set for a form that is only a button. It asks for a paper only if the earlier one can't be cited. */
  readonly isHidden?: boolean;
  /** For an optional paper: the label of a tick box that leaves the earlier one out. */
  readonly removal?: string;
}

/**
 * The input for a correction's `evidence`, with hidden fields that name the earlier paper. The form must be declared
 * with the check `citeEarlierPaper`, which reads those fields.
 */
export function EarlierPaper({ of: paper, name = 'evidence', isHidden = false, removal, ...field }: EarlierPaperProps) {
  const visit = useMemberVisit();
  const { t } = visit;
  const plainInput = <Input name={name} {...field} />;
  if (!paper?.uri) return plainInput;
  // People can cite the papers that they may open. Coordinators and treasurers can also cite those stored elsewhere.
  // A paper has a `path` if the viewer may open it.
  const mayCite = Boolean(paper.path) || keepsBooks(visit);
  if (!mayCite) return plainInput;
  return (
    <>
      {!isHidden && <Input name={name} hint={t('mend.paperStays')} required={false} {...field} />}
      {removal && <Checkbox name={`${prefixFor(name)}.isRemoved`}>{removal}</Checkbox>}
      <Hidden values={{ [`${prefixFor(name)}.uri`]: paper.uri, [`${prefixFor(name)}.sha256`]: paper.sha256 }} />
    </>
  );
}

/** Fills in a field of the form with the earlier paper, unless it was removed, or a new one attached or named. */
export const citingEarlierPaper =
  (paperField: string): Check =>
  (form) => {
    if (form.has(`${prefixFor(paperField)}.isRemoved`)) return form;
    const isFilled = (textOrFile: string | { readonly size: number }) =>
      typeof textOrFile === 'string' ? textOrFile !== '' : textOrFile.size > 0;
    const hasNewPaper = [...form].some(([name, value]) => name.startsWith(paperField) && isFilled(value));
    for (const field of ['uri', 'sha256']) {
      const earlier = readText(form, `${prefixFor(paperField)}.${field}`);
      if (earlier && !hasNewPaper) form.set(`${paperField}.${field}`, earlier);
    }
    return form;
  };

export const citeEarlierPaper = citingEarlierPaper('evidence');
