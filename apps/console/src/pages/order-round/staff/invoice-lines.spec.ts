import { h } from 'preact';
import { renderToString } from 'preact-render-to-string';
import { MutationContext } from '../../../components/fields';
import { toForm } from '../../../forms/requests';
import { KeepingTyped } from '../../../parts/lists/list-preview';
import { visitBy } from '../../../shown-pages.fixture';
import { VisitContext } from '../../../visit';
import { ArticleLines } from './invoice-lines';

function formOf(articles: number, sent?: Record<string, string>): string {
  const lines = Array.from({ length: articles }, (_, at) => ({
    article: { code: `A${at}`, name: `Wholemeal flour from the mill, number ${at}`, unit: 'kg' },
    ...{ quantity: '3', received: '3', taxRate: '0.06', unitPrice: { amount: '2.5', currency: 'ETB' } },
  }));
  const visit = visitBy([], undefined, { form: sent && toForm(Object.entries(sent)) });
  const fields = h(MutationContext.Provider, { value: 'recordRoundInvoice' }, h(ArticleLines, { lines }));
  return renderToString(h(VisitContext.Provider, { value: visit }, h(KeepingTyped, {}, fields)));
}

const articlesIn = (form: string) => [...form.matchAll(/\.article" value="(\w+)"/g)].map(([, code]) => code);

describe('The form for a round’s invoice', () => {
  it('lists all of 250 articles, in less than 400 kB', () => {
    const form = formOf(250);
    expect(articlesIn(form)).toHaveLength(250);
    expect(form.length).toBeLessThan(400_000);
  });

  it('lists no articles of a catalogue of 3,000 until a search, and then at most 20', () => {
    expect(articlesIn(formOf(3_000))).toEqual([]);
    expect(articlesIn(formOf(3_000, { find: 'flour' }))).toHaveLength(20);
  });

  it('keeps a line and what was typed in it during the next search', () => {
    const form = formOf(3_000, { find: 'A2999', 'lines.7.article': 'A7', 'lines.7.unitPrice.amount': '9.99' });
    expect(articlesIn(form)).toEqual(['A7', 'A2999']);
    expect(form).toContain('value="9.99"');
  });
});
