import { readLanguageFile } from '@jointly/languages';
import { verifierHtml } from './html';

it('The verifier has every text that the sentence of an entry can include', () => {
  const [, json] = /<script id="texts".*?>(.*)<\/script>/.exec(verifierHtml({ page: '', worker: '' }, '1.0.0'))!;
  const included = (JSON.parse(json!) as Record<string, Record<string, string>>)['en']!;
  const sentences = Object.entries(included).filter(([key]) => key.startsWith('event.'));
  const starts = sentences.flatMap(([, text]) => [...text.matchAll(/<t>([\w.]+)/g)].map(([, start]) => start!));
  const needed = Object.keys(readLanguageFile('en')).filter((key) => starts.some((start) => key.startsWith(start)));
  expect(needed.length).toBeGreaterThan(100);
  expect(needed.filter((key) => !(key in included))).toEqual([]);
});
