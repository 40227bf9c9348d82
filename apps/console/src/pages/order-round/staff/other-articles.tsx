import { FieldGroup, Input } from '../../../components';
import { nameWithCode } from '../../../texts/article-code';
import { useVisit } from '../../../visit';

interface OtherArticlesProps {
  readonly title: string;
  /** The path of the list in the mutation's input. */
  readonly list: string;
  /** The number of rows that the list has before these. */
  readonly start: number;
  /** The articles to choose from. Without them, the person types the code. */
  readonly articles: readonly { readonly code: string; readonly name: string }[] | undefined;
}

/** Folded rows for articles that a form does not list, such as replacements. */
export function OtherArticles({ title, list, start, articles }: OtherArticlesProps) {
  const { t, refused } = useVisit();
  const rows = [0, 1, 2].map((row) => `${list}.${start + row}`);
  const options = articles?.map((article) => ({ id: article.code, name: nameWithCode(article) }));
  if (articles?.length === 0) return null;
  return (
    <details open={rows.some((row) => refused?.form.get(`${row}.article`))}>
      <summary>{title}</summary>
      {rows.map((row, index) => (
        <FieldGroup label={`${index + 1}.`}>
          {options ? (
            <Input name={`${row}.article`} options={options} blank="" />
          ) : (
            <Input name={`${row}.article`} label={t('round.code')} size={10} />
          )}
          <Input name={`${row}.quantity`} />
        </FieldGroup>
      ))}
    </details>
  );
}
