// Renders known price lists with random traits.
import { headingMatcher } from '../headings';
import { readList } from '../list/read-list';
import { checkAnyList, type Dice, type KnownList, type Value } from '../testing';
import { prices } from './kind';

const match = headingMatcher('prices');

const meanings = 'code name unit pack price casePrice grossPrice tax priceAlone deposit available'.split(' ');
const headingsByLanguage = [
  'Code,Name,Unit,Case,Price,Case price,Price incl. VAT,VAT,Shop price,Deposit,Available',
  'Réf.,Désignation,Unité,Colisage,Prix HT,Prix du colis,Prix TTC,TVA,Prix public,Consigne,Disponible',
  'Código,Descripción,Unidad,Unidades por caja,Precio,Precio por caja,Precio con IVA,IVA,PVP,Depósito,Disponible',
  'Art.-Nr.,Bezeichnung,Einheit,Gebinde,Preis,Gebindepreis,Preis brutto,MwSt.,UVP,Pfand,Lieferbar',
  'Artikelcode,Omschrijving,Eenheid,Colli,Prijs,Prijs per colli,Prijs incl. btw,Btw,Adviesprijs,Statiegeld,Leverbaar',
].map((joined) => joined.split(','));
const names = [
  'Oats',
  'Beans, black',
  'Crème fraîche',
  'Olive oil "extra"',
  'Total Greek yogurt',
  'Rye flour 1150',
  'Möhren',
];
const units = ['kg', '500 g', 'bottle', '1 l', 'piece'];

const figure = (cents: number): Value => ({ figure: (cents / 100).toFixed(2) });

function drawMeanings(dice: Dice): string[] {
  const ofPrices = dice.pick([
    ['price'],
    ['casePrice'],
    ['price', 'casePrice'],
    ['grossPrice'],
    ['price', 'grossPrice'],
  ]);
  const hasDeposit = ofPrices[0] !== 'casePrice' && dice.has('a deposit');
  const more = [dice.has('codes') && 'code', dice.has('shop prices') && 'priceAlone', hasDeposit && 'deposit'];
  return ['name', 'unit', 'pack', 'tax', ...ofPrices, ...more, dice.hasUnclear('availability') && 'available'].filter(
    (part) => part !== false,
  );
}

function draw(dice: Dice): KnownList {
  const used = drawMeanings(dice);
  const headings = dice.pick(headingsByLanguage);
  const counts = dice.has('codes that count the rows');
  const spellsTax = dice.pick(['percent', 'sign', 'fraction'] as const);
  const hasKeys = dice.hasUnclear('keys for tax');
  const hasZero = dice.hasUnclear('a row priced 0');
  const titleSaysTax =
    used.join().includes('tax,price') &&
    !/casePrice|gross|Alone/.test(used.join()) &&
    dice.hasUnclear('a title about tax');
  const lines = names.slice(0, dice.whole(3, names.length)).map((name, index): KnownList['lines'][number] => {
    // Whole multiples of 0.20 have whole cents with tax.
    const cents = hasZero && index === 1 ? 0 : dice.whole(2, 9_000) * 20;
    const rate = [10, 20][index] ?? dice.pick([10, 20]);
    const count = dice.pick([6, 1, 12]);
    const unit = dice.pick(units);
    const code = counts ? `${index + 1}` : `A${index * 7 + 10}`;
    const isOffered = !used.includes('available') || index !== 2;
    const tax = { percent: `${rate}`, sign: `${rate} %`, fraction: figure(rate) }[spellsTax];
    const gross = (cents * (100 + rate)) / 100;
    const cells: Readonly<Record<string, Value>> = {
      ...{ code, name, unit, pack: { figure: `${count}` }, tax: hasKeys ? `${rate / 10}` : tax },
      ...{ price: figure(titleSaysTax ? gross : cents), casePrice: figure(cents * count), grossPrice: figure(gross) },
      ...{ priceAlone: figure(cents * 1.5), deposit: figure(25), available: isOffered ? 'yes' : 'no' },
    };
    // In a list with tax, the shop prices have it too.
    const alone = used.includes('priceAlone')
      ? (cents * 1.5) / (used.includes('grossPrice') && !used.includes('price') ? 1 + rate / 100 : 1)
      : 0;
    const stored = [
      used.includes('code') && !counts ? code : `${name} ${unit}`,
      name,
      unit,
      count,
      cents,
      rate,
      Math.round(alone),
      used.includes('deposit') ? 25 : 0,
    ];
    return { cells: used.map((meaning) => cells[meaning]!), gives: cents > 0 && isOffered ? [stored.join('|')] : [] };
  });
  const section = { cells: used.map((meaning) => (meaning === 'name' ? 'DRY GOODS' : '')), gives: [] };
  return {
    columns: used.map((meaning) => ({ meaning, heading: headings[meanings.indexOf(meaning)]! })),
    lines: dice.has('a section') ? [section, ...lines] : lines,
    title: titleSaysTax ? ['All prices include VAT'] : [],
  };
}

const inCents = (amount = '0'): number => Math.round(Number(amount) * 100);
const trueAnswers = { 'TAX_KEY:1': '10', 'TAX_KEY:2': '20', WITH_TAX: 'YES' };

it('Any randomly generated price list is either read correctly, or a question or a remark names the doubtful row', () =>
  checkAnyList(
    {
      draw,
      async read(content, list, given) {
        const joined = { ...trueAnswers, DECIMAL_MARK: given?.decimalMark === ',' ? 'COMMA' : 'DOT' };
        const answers = Object.entries(joined).map(([question, answer]) => ({ question, answer }));
        // The person who names the columns says that one only counts the rows.
        const columns = given?.columns.map((column) =>
          column.meaning === 'code' && list.lines.some(({ cells }) => cells.includes('3'))
            ? { ...column, meaning: 'number' }
            : column,
        );
        const {
          rows,
          faults,
          questions,
          notes,
          columns: read,
        } = await readList(prices, {
          content,
          known: { currency: 'EUR' },
          choices: given ? { columns, answers } : {},
        });
        const open = questions.filter(({ answer, code }) => !answer && code !== 'EXTRA_CELL');
        // Every unused column is named. That stands for a question only where a heading is not known.
        const isUnknown =
          !given && read.some(({ heading, meaning }) => heading && meaning === 'none' && !match(heading)?.isWhole);
        const [asked] = [...faults, ...open, ...notes.filter(({ code }) => isUnknown && code === 'UNUSED_COLUMNS')];
        if (asked) return { asksAbout: Object.values(asked.values).join(' ') };
        const results = rows.flatMap(({ value: part, remarks }) => {
          if (!part || remarks.length > 0) return [];
          const figures = [part.tiers[0]!.price, part.taxRate, part.priceAlone, part.deposit].map(inCents);
          return [part.code, part.name, part.unit, part.caseSize, ...figures].join('|');
        });
        return { results, named: rows.filter(({ remarks }) => remarks.length > 0).map(({ place }) => Number(place)) };
      },
    },
    150,
  ));
