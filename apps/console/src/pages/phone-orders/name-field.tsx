import { Field, showsNextRow } from '../../components';
import { readText } from '../../forms/form-text';
import type { Names } from '../../parts/pickers/names';
import { useVisit } from '../../visit';

interface NameProps {
  readonly path: string;
  /** The field that gets the id. It is also the id of the list of names. */
  readonly field: 'enterpriseId' | 'article';
  readonly names: Names;
  readonly value?: string | undefined;
}

/** A member or an article, typed by name. If the name fits none, the form comes back with similar ones to choose from. */
export function NameField({ path, field, names, value }: NameProps) {
  const { t, refused } = useVisit();
  const typed = refused ? readText(refused.form, `${path}.name`) : '';
  const suggestions = names.findId(typed) ? [] : names.suggest(typed);
  const label = t(field === 'article' ? 'round.article' : 'common.member');
  return (
    <>
      <Field
        name={`${path}.name`}
        label={label}
        value={value}
        list={field}
        placeholder={showsNextRow}
        autocomplete="off"
      />
      {suggestions.length > 0 && (
        <Field name={`${path}.${field}`} label={t('recorded.form.whichMember')} options={suggestions} blank="" />
      )}
    </>
  );
}

export const NameList = ({ field, names }: Pick<NameProps, 'field' | 'names'>) => (
  <datalist id={field}>
    {names.choices.map(({ name }) => (
      <option value={name} />
    ))}
  </datalist>
);
