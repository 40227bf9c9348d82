import { utils, write } from '@e965/xlsx';
import { read } from './reading.fixture';

const flour = '2025-11-14;Purchase;Flour';
/** Only the first row names the action. */
const list = (headings: string, ...rows: string[]) =>
  `Date;Kind;Title;Member;${headings}\n${flour};${rows.join('\n;;;')}`;

describe('A list with a row for each member and action', () => {
  it.each([
    ['Date;Kind;Title;Party;Reference;Member;Quantity;Amount;Amount alone', 'SALE'],
    ['Date;Type;Titre;Acheteur;N° facture;Adhérent;Qté;Montant;Montant seul', 'Vente'],
    ['Fecha;Tipo;Concepto;Comprador;Factura;Socio;Cantidad;Importe;Importe por separado', 'venta'],
    ['Datum;Art;Ware;Käufer;Rechnung;Mitglied;Menge;Betrag;Betrag allein', 'Verkauf'],
    ['Datum;Soort;Omschrijving;Koper;Factuur;Lid;Aantal;Bedrag;Bedrag alleen', 'verkoop'],
    ['Data;Tipo;Produto;Comprador;Fatura;Associado;Quantidade;Valor;Valor sozinho', 'Venda'],
    ['Data;Tipo;Prodotto;Acquirente;Fattura;Socio;Quantità;Importo;Importo da solo', 'Vendita'],
  ])('joins the rows of an action in any order under %s', async (headings, kind) => {
    const rows = ['7;alder;3 kg;24,50;20', '8;Alder;1;9;', '7;Total Bakery;2 kg;16;12'];
    const { actions, figures } = await read([headings, ...rows].join(`\n14/11/2025;${kind};Oats;NORTH MILL;`));
    expect(figures).toEqual(['+: Alder 3/24.5/20, Total Bakery 2/16/12', '+: Alder 1/9/']);
    expect(actions[0]).toMatchObject({
      day: '2025-11-14',
      kind: 'SALE',
      supplierId: 'mill',
      reference: '7',
      unit: 'kg',
    });
  });

  it.each([
    ['one price and freight', list('kg;Price;Freight', 'Alder;3;2;5', 'Cedar;1;;'), '8+5: Alder 3//, Cedar 1//'],
    ['several prices', list('kg;Cost/kg;Shop price', 'Alder;3;2;4', 'Cedar;1;3;5'), '+: Alder 3/6/12, Cedar 1/3/5'],
    [
      'a row for the action',
      list('kg;Amount;Alone', ';4;8;10', 'Alder;3;;', 'Cedar;1;;'),
      '8+: Alder 3//7.5, Cedar 1//2.5',
    ],
    ['dashes and a total', list('Amount;Freight', 'Oak;-;5', 'Cedar;4;', 'Damson;0;', 'Total;4;5'), '+5: Cedar /4/'],
    [
      'units in any spelling',
      list('Qty;Amount;Paid', 'Alder;3 KG.;6;yes', 'Cedar;1 ｋｇ;2;no'),
      '+: Alder 3/6/, Cedar 1/2/',
    ],
    ['a total for each member', list('kg;Total', 'Alder;3;6', 'Cedar;1;2'), '+: Alder 3/6/, Cedar 1/2/'],
  ])('reads %s', async (_, text, figures) => {
    expect(await read(text)).toMatchObject({ figures: [figures], open: [], wrong: [] });
  });

  it.each([
    ['REPEATED:costs', 'ACTION', list('Amount;Freight', 'Alder;3;5', 'Cedar;1;5'), '+5: Alder /3/, Cedar /1/'],
    ['REPEATED:costs', 'MEMBER', list('Amount;Freight', 'Alder;3;5', 'Cedar;1;5'), '+10: Alder /3/, Cedar /1/'],
    ['REPEATED:amount', 'ACTION', list('kg;Amount', 'Alder;3;8', 'Cedar;1;8'), '8+: Alder 3//, Cedar 1//'],
    ['MEMBER:aldr', 'Alder', list('Amount', 'Aldr;3'), '+: Alder /3/'],
    ['MEMBER:elm', 'Elm8', list('Amount', 'Elm;3', 'M-7;1'), '+: Elm8 /3/, Elm7 /1/'],
    ['MEMBER:oak', 'OUTSIDER', list('kg;Price;Freight', 'Oak;3;2;4', 'Cedar;1;;'), '2+1: Cedar 1//'],
    ['PARTY:north mil', 'mill', list('Amount;Supplier', 'Alder;3;North Mil'), '+: Alder /3/'],
    ['KIND_OF:order', 'SALE', list('Amount', 'Alder;3').replace('Purchase', 'Order'), '+: Alder /3/'],
    ['UNUSED_FIGURES:F', 'IGNORE', list('Amount;Levy', 'Alder;3;1'), '+: Alder /3/'],
    ['MEMBER:lopez maria', 'María López', list('Amount', 'LOPEZ Maria;3'), '+: María López /3/'],
    ['MEMBER_TWICE:COPY', 'ADD', list('Amount', 'Alder;3', 'Alder;3'), '+: Alder /6/'],
    ['TAX_IN_AMOUNTS', 'YES', list('Amount;Alone;VAT %', 'Alder;12;18;20'), '+: Alder /10/15'],
    ['TAX_IN_AMOUNTS', 'NO', list('Amount;VAT', 'Alder;200;40'), '+: Alder /200/'],
    ['TAX_FIGURES', 'RATES', list('kg;Price;VAT;Total', 'Alder;5;2;20;12'), '10+: Alder 5//'],
    ['UNUSED_FIGURES:F', 'alone', list('Amount;In town', 'Alder;3;4'), '+: Alder /3/4'],
    ['DECIMAL_MARK', 'COMMA', list('kg;Amount', 'Alder;1.250;30'), '+: Alder 1250/30/'],
  ])('asks %s, and follows the answer %s', async (question, answer, text, figures) => {
    expect((await read(text)).open).toEqual([question]);
    expect(await read(text, { [question]: answer })).toMatchObject({ figures: [figures], open: [] });
  });

  it.each([
    ['0.5 %', '1', '199'],
    ['0,5%', '1', '199'],
    ['1 %', '2', '198'],
    ['20', '40', '160'],
    ['0.2', '40', '160'],
    ['0.28', '56', '144'],
  ])('reads %s as a rate of tax and as a discount', async (rate, tax, discounted) => {
    const taxed = await read(list('Amount;VAT %', `Alder;200;${rate}`), { TAX_IN_AMOUNTS: 'NO' });
    const reduced = await read(list('kg;Price;Off', `Alder;1;200;${rate}`), { 'UNUSED_FIGURES:G': 'discount' });
    expect([...taxed.actions, ...reduced.actions]).toMatchObject([{ tax }, { amount: discounted }]);
  });

  it.each([
    ['2 NOT_A_RATE', list('Amount;VAT', 'Alder;200;0.5')],
    ['3 UNCLEAR_PERCENTAGE', list('Amount;VAT %', 'Alder;200;18', 'Cedar;200;0.25')],
    ['3 UNCLEAR_PERCENTAGE', list('kg;Price;Off', 'Alder;1;200;2', 'Cedar;1;200;0.5')],
    ['3 UNCLEAR_PERCENTAGE', list('kg;Price;Off', 'Alder;1;200;-2', 'Cedar;1;200;-0.5')],
  ])('refuses a bare figure that may be less than one percent: %s (%#)', async (refused, text) => {
    const answers = { TAX_FIGURES: 'RATES', TAX_IN_AMOUNTS: 'NO', 'UNUSED_FIGURES:G': 'discount' };
    expect((await read(text, answers)).wrong).toContain(refused);
  });

  it('finds a short year at the start of dates that follow a weekday', async () => {
    const rows = ['Mon 26-01-19', 'Tue 26-01-27'].map((date) => `${date};Purchase;Flour;Alder;3`);
    const { actions } = await read(['Date;Kind;Title;Member;Amount', ...rows].join('\n'));
    expect(actions.map(({ day }) => day)).toEqual(['2026-01-19', '2026-01-27']);
  });

  it.each([
    ['3 MEMBER_REPEATED', list('Amount;Alone', 'Alder;3;5', 'alder;4;')],
    ['2 NOT_A_RATE', list('Amount;VAT %', 'Alder;200;0.5')],
    ['2 TAX_RATES_DIFFER', list('Amount;VAT', 'Alder;3;5%', 'Cedar;4;20%')],
    ['3 BELOW_ZERO', list('Amount', 'Alder;3', 'Cedar;-4')],
    ['3 NO_BOOK_AMOUNT', list('Amount', 'Alder;€3', 'Cedar;$4')],
    ['3 NO_NAME', list('Amount', 'Alder;3', ';4')],
    ['3 NO_DAY', `${list('Amount', 'Alder;3')}\n;;Sugar;Cedar;4`],
    ['4 NO_DAY', `${list('Amount', 'Alder;3')}\n;;Sugar;;\n;;;Cedar;4`],
    ['2 SECOND_HEADINGS', list('Amount', 'Alder;3').replace('\n', '\n;;;;USD\n')],
    ['2 UNITS_DIFFER', list('Bags;Price per kg', 'Alder;3;80')],
    ['2 NO_ACTION_AMOUNT', list('kg;Amount', 'Alder;3;', 'Cedar;1;2')],
    ['3 ONLY_IN_TOTAL', list('Amount;Freight', 'Alder;3;', 'Total;3;5')],
  ])('gives no part of an action after the fault %s', async (fault, text) => {
    expect(await read(text, { DATE_ABOVE: 'NO' })).toMatchObject({ wrong: [fault], actions: [] });
  });

  it('leaves out a whole action with one of its members, but not with a repeated row', async () => {
    const text = `${list('Amount', 'Alder;3', 'Alder;3')}\n2025-11-15;Sale;Oats;Cedar;1\n;;;Damson;2`;
    for (const row of ['4', '5'])
      expect((await read(text, {}, { leftOut: ['3', row] })).figures).toEqual(['+: Alder /3/']);
  });

  it.each([
    ['date', '2025-11-144;Purchase;Flour;Cedar;1'],
    ['year', '2052-11-14;Purchase;Flour;Cedar;1'],
    ['title', '2025-11-14;Purchase;Fluor;Cedar;1'],
    ['name', `${flour};;1`],
  ])('enters the rest of an action without a row whose %s is mistyped only on request', async (_, row) => {
    const text = `${list('Amount', 'Alder;3')}\n2025-12-20;Sale;Oats;Damson;2\n${row}`;
    const readWith = (answer: string) => read(text, { 'PART_OF:4': answer }, { leftOut: ['4'] });
    expect((await readWith('')).open).toEqual(['PART_OF:4']);
    expect((await readWith('YES')).figures).toEqual(['+: Damson /2/']);
    expect((await readWith('NO')).figures).toEqual(['+: Alder /3/', '+: Damson /2/']);
  });

  it('leaves out the right action among those that take their dates from above', async () => {
    const salt = ';Purchase;Salt;Alder;1\n;;;Cedar;2';
    const text = ['Month;Kind;Title;Member;Amount', 'May 2025;;;;', salt, 'June 2025;;;;', salt].join('\n');
    const { actions } = await read(text, { DATE_ABOVE: 'YES' }, { leftOut: ['4'] });
    expect(actions).toMatchObject([{ day: '2025-06-01' }]);
  });

  it('counts a merged amount once, and asks what it is for', async () => {
    const lines = list('kg;Amount', 'Alder;3;8', 'Cedar;1;').split('\n');
    const sheet = utils.aoa_to_sheet(lines.map((line) => line.split(';')));
    sheet['!merges'] = ['A2:A3', 'C2:C3', 'F2:F3'].map((cells) => utils.decode_range(cells));
    const file = write(utils.book_new(sheet), { type: 'buffer' }) as Uint8Array;
    expect((await read(file)).open).toEqual(['FIRST_ROW:amount']);
    expect((await read(file, { 'FIRST_ROW:amount': 'ACTION' })).figures).toEqual(['8+: Alder 3//, Cedar 1//']);
  });

  it.each([
    ['the price', 'YES', '10;2.00;7%;21.40'],
    ['the amount', 'NO', '10;2.14;7%;20.00'],
  ])('does not stop a program if only %s lacks the tax', async (_, answer, figures) => {
    const text = list('Quantity;Price;Tax rate;Amount', `Alder;${figures}`);
    const { actions, checks } = await read(text, { TAX_IN_AMOUNTS: answer });
    expect(actions).toMatchObject([{ tax: '1.4', parts: [{ amount: '20' }] }]);
    expect(checks).toEqual([{ code: 'PRICE', passed: 1, failed: 0 }]);
  });

  it('calculates the tax on the cost that the person chose', async () => {
    const text = list('Quantity;Price;Tax rate;Paid', 'Alder;15;2;10%;10');
    const { actions } = await read(text, { TAX_IN_AMOUNTS: 'NO', COST_FROM: 'price' });
    expect(actions).toMatchObject([{ tax: '3', parts: [{ amount: '30' }] }]);
  });

  it('refuses 5,001 rows without reading one', async () => {
    const text = list('Amount', ...Array<string>(5_001).fill('Oak;3'));
    expect(await read(text)).toMatchObject({ faults: [{ code: 'TOO_MANY_ACTIONS' }], rows: [], open: [] });
  });
});
