import { makeMemberReference } from '@jointly/domain';
import { referenceOf } from './entry-reference';
import { referencesIn } from './matching/matching';
import { readBankList } from './read.fixture';

const spaced = makeMemberReference('alder');
const digits = spaced.replace(' ', '');
const other = makeMemberReference('birch');

const read = async (text: string) =>
  (await readBankList(text, { currency: 'EUR', decimals: 2, isUnattended: true })).rows;

/** Writes nested elements: "A/B" and "x" give "<A><B>x</B></A>". */
const nest = (path: string, text: string): string =>
  path.split('/').reduceRight((inner, name) => `<${name}>${inner}</${name}>`, text);

const camt = (details: string) =>
  nest(
    'BkToCstmrStmt/Stmt/Ntry',
    `<Amt>120</Amt><CdtDbtInd>CRDT</CdtDbtInd>${nest('BookgDt/Dt', '2027-01-18')}<AcctSvcrRef>ZV1</AcctSvcrRef>${details}`,
  );
const mt940 = (booking: string, description: string) =>
  `:20:JAN\n:25:1\n:61:270118C120,${booking}\n:86:${description}\n-`;
const ofx = (field: string) =>
  `<OFX><STMTRS><CURDEF>EUR<STMTTRN><DTPOSTED>20270118<TRNAMT>120<FITID>7<NAME>Alder${field}</STMTTRN></STMTRS></OFX>`;
const table = (heading: string, cell: string) =>
  `Date;Name;Amount;Transaction ID;${heading}\n2027-01-18;Alder;120,00;TX-1;${cell}`;

describe.each([spaced, digits, `000000${digits}`])('The payment reference "%s" is found', (written) => {
  const findIn = async (text: string) => (await read(text)).map(referencesIn);

  it.each([
    'NtryRef',
    'AddtlNtryInf',
    'NtryDtls/Btch/PmtInfId',
    'NtryDtls/TxDtls/Refs/EndToEndId',
    'NtryDtls/TxDtls/Refs/InstrId',
    'NtryDtls/TxDtls/Refs/Prtry/Ref',
    'NtryDtls/TxDtls/RmtInf/Ustrd',
    'NtryDtls/TxDtls/RmtInf/Strd/AddtlRmtInf',
    'NtryDtls/TxDtls/RmtInf/Strd/CdtrRefInf/Ref',
    'NtryDtls/TxDtls/RmtInf/Strd/RfrdDocInf/Nb',
    'NtryDtls/TxDtls/RltdRmtInf/RmtId',
    'NtryDtls/TxDtls/AddtlTxInf',
  ])('in the element %s of CAMT', async (path) => {
    expect(await findIn(camt(nest(path, written)))).toEqual([[spaced]]);
  });

  it.each([
    ['the customer’s reference of MT940', mt940(`N051${written}//B1`, 'Alder')],
    ['the line below a booking of MT940', mt940(`NTRFNONREF\n${written}`, 'Alder')],
    ['a rare part of MT940’s description', mt940('NTRFNONREF', `166?00Gutschrift?32Alder?70${written}`)],
    ['a full part of MT940’s description', mt940('NTRFNONREF', `166?20${written.padStart(27, 'x')}?212027?32Alder`)],
    ...['REFNUM', 'CHECKNUM', 'EXTDNAME'].map((name) => [`${name} of OFX`, ofx(`<${name}>${written}`)]),
    ...['End-to-end ID', 'Viite', 'Code', 'Kundenreferenz'].map((name) => [`the column ${name}`, table(name, written)]),
    ['the end of a message', `You have received EUR 120 from Alder on 18/01/27. Balance EUR 500. Reason ${written}`],
  ])('in %s', async (_, text) => {
    expect(await findIn(text)).toEqual([[spaced]]);
  });
});

describe('A row of a bank statement', () => {
  it('has only its own reference if it is one payment of a batch', async () => {
    const payment = (id: string) =>
      nest('TxDtls', `<Amt>60</Amt>${nest('Refs', `<AcctSvcrRef>P</AcctSvcrRef>${nest('EndToEndId', id)}`)}`);
    const batch = nest('NtryDtls', nest('Btch/PmtInfId', digits) + payment(digits) + payment(other));
    expect((await read(camt(batch))).map(referencesIn)).toEqual([[spaced], [other]]);
  });

  it('takes no groups of an IBAN for a reference', async () => {
    expect((await read(table('IBAN', `FI21 ${spaced} 0007 85`))).map(referencesIn)).toEqual([[]]);
  });

  it('shows what the payer wrote in AddtlRmtInf', async () => {
    const [row] = await read(camt(nest('NtryDtls/TxDtls/RmtInf/Strd/AddtlRmtInf', 'Dues of Alder')));
    expect(row?.text).toBe('Dues of Alder');
  });

  it('is entered with its payment references, even if its text lacks them or is cut', () => {
    expect(referenceOf({ text: `Dues ${digits}`, reference: 'ZV1' }, [spaced])).toBe(`Dues ${digits} ZV1`);
    expect(referenceOf({ text: 'Dues', reference: 'ZV1' }, [spaced])).toBe(`Dues ZV1 (${spaced})`);
    expect(referenceOf({ text: `${'x'.repeat(200)} ${digits}` }, [spaced])).toBe(`${'x'.repeat(188)} (${spaced})`);
  });
});
