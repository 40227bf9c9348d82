import { range } from 'es-toolkit';
import { FieldGroup, Input, Stack } from '../../../components';
import { nameWithCode } from '../../../texts/article-code';
import { useVisit } from '../../../visit';
import type { OrderLine } from './query';

interface FreeGoodsProps {
  readonly lines: readonly OrderLine[];
  readonly articles: readonly { readonly code: string; readonly name: string }[];
}

/** The folded rows of a receipt for the goods that cost nothing. */
export function FreeGoods({ lines, articles }: FreeGoodsProps) {
  const { t, refused } = useVisit();
  const recorded = lines.filter(({ free }) => free);
  const options = articles.map((article) => ({ id: article.code, name: nameWithCode(article) }));
  const rows = range(recorded.length + 2);
  return (
    <details open={recorded.length > 0 || rows.some((row) => refused?.form.get(`freeGoods.${row}.quantity`))}>
      <summary>{t('freeGoods.title')}</summary>
      <Stack>
        <small>{t('freeGoods.hint')}</small>
        {rows.map((row) => (
          <FieldGroup label={t('freeGoods.row', { number: row + 1 })}>
            <Input
              name={`freeGoods.${row}.article`}
              label={t('freeGoods.article')}
              options={options}
              value={recorded[row]?.article.code}
              blank=""
            />
            <Input
              name={`freeGoods.${row}.quantity`}
              label={t('change.field.freeQuantity')}
              value={recorded[row]?.free}
              expected={null}
            />
          </FieldGroup>
        ))}
      </Stack>
    </details>
  );
}
