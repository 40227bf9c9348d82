import { encode } from 'iconv-lite';
import { encodings, type EncodingName } from '../decoded';
import { prices } from '../price-list/kind';
import type { ListKind } from './kind';
import type { Remembered } from './reading';
import { readList } from './read-list';

const debts: ListKind<'name' | 'amount', string, null> = {
  name: 'opening',
  file: '',
  meanings: ['name', 'amount'],
  needs: [['name'], ['amount']],
  rowReader: () => (line) => line.text('name'),
};

type OlderEncoding = Exclude<EncodingName, 'utf-8'>;

const names: Record<OlderEncoding, string> = {
  'windows-1252': 'Bœuf',
  cp850: 'Müller',
  macintosh: 'Hélène',
  'windows-1250': 'Łukasz',
  cp852: 'Dvořák',
  'windows-1251': 'Ольга',
  cp866: 'Иван',
  'windows-1253': 'Ελένη',
  'windows-1254': 'Yağmur',
  'windows-1255': 'שרה',
  'windows-1256': 'فاطمة',
  'windows-1257': 'Jānis',
  'windows-874': 'สมชาย',
  gb18030: '王秀英',
  big5: '陳美玲',
  shift_jis: '田中商店',
  'euc-kr': '김민준',
};

const fileIn = (encoding: OlderEncoding, headings = 'Name;Amount') =>
  encode(`${headings}\n${names[encoding]};5`, encoding);

const answering = (answer: string) => ({ answers: [{ question: 'ENCODING', answer }] });

const read = (content: Uint8Array | string, choices = {}, remembered: Remembered[] = []) =>
  readList(debts, { content, known: null, choices, remembered });

describe('The encoding of a text file', () => {
  it.each(Object.keys(names) as OlderEncoding[])(
    'is offered with a sample of the decoded text, and can be chosen: %s',
    async (name) => {
      const { encoding } = await read(fileIn(name));
      expect(encoding?.options).toContainEqual({ name, sample: names[name] });
      const { rows, questions } = await read(fileIn(name), answering(name));
      expect([rows.map(({ value }) => value), questions]).toEqual([[names[name]], []]);
    },
  );

  it('is offered with a sample that contains the letters in which similar encodings differ', async () => {
    const lines = ['Müsli', 'Nüsse', 'Kürbis', 'Rüben', 'Gewürze', 'Früchte', 'Mąka'].map((name) => `${name};5`);
    const { encoding } = await read(encode(['Name;Amount', ...lines].join('\n'), 'windows-1250'));
    expect(encoding?.options).toContainEqual({ name: 'windows-1252', sample: 'Müsli M¹ka' });
  });

  it('can be chosen for a file that looks like damaged UTF-8', async () => {
    const file = encode('Name;Amount\n谢伟;5\nà;6', 'gb18030').subarray(0, -3);
    expect((await read(file)).encoding?.guessed).toBe('utf-8');
    expect((await read(file, answering('gb18030'))).rows[0]?.value).toBe('谢伟');
  });

  it('is remembered from an earlier price list, even if its tables stand side by side', async () => {
    const headings = 'Name;Unit;Price;VAT';
    const content = encode(`${headings};${headings}\nMasło;jar;2.00;5%;Ser;jar;3.00;5%`, 'windows-1250');
    const list = { content, known: { currency: 'EUR' } };
    const { layout = '' } = await readList(prices, list);
    const { rows } = await readList(prices, { ...list, remembered: [{ layout, ...answering('windows-1250') }] });
    expect(rows.map(({ value }) => value?.name)).toEqual(['Masło', 'Ser']);
  });

  it('is remembered from an earlier list only if the headings are the same', async () => {
    const { layout = '' } = await read(fileIn('gb18030', '名称;Amount'), answering('gb18030'));
    const remembered = [{ layout, ...answering('gb18030') }];
    const chosenFor = async (file: Uint8Array) => (await read(file, {}, remembered)).encoding?.chosen;
    expect(await chosenFor(fileIn('gb18030', '名称;Amount'))).toBe('gb18030');
    expect(await chosenFor(fileIn('windows-1252'))).toBeUndefined();
  });

  it.each(['utf8', 'utf16le'] as const)(
    'is not asked about for a file in %s, and a chosen encoding is ignored',
    async (unicode) => {
      const { encoding, rows } = await read(Buffer.from('Name;Amount\nŁukasz;5', unicode), answering('gb18030'));
      expect([encoding, rows[0]?.value]).toEqual([undefined, 'Łukasz']);
    },
  );

  it('is UTF-8 for a valid UTF-8 file that contains the replacement character U+FFFD', async () => {
    const { encoding, rows } = await read(Buffer.from('Name;Amount\nM\uFFFDller;5'));
    expect([encoding, rows[0]?.value]).toEqual([undefined, 'M\uFFFDller']);
  });

  it('is asked for again if the answer names an unknown encoding', async () => {
    const { questions } = await read(fileIn('big5'), answering('chinese'));
    expect(questions).toEqual([{ code: 'ENCODING', options: encodings, values: { text: 'chinese' } }]);
  });
});
