// Writes the same payments as statements in each format. Each format has its own words and its own numbers.

interface Paid {
  readonly number: number;
  /** A day of January 2026, from 13 on. */
  readonly day: number;
  readonly payer: string;
  readonly purpose: string;
  readonly amount: number;
}

export interface Account {
  readonly id: string;
  readonly currency: string;
  readonly payments: readonly Paid[];
}

const withCurrencyColumn = (accounts: readonly Account[]) => [
  'Date,Account holder,Description,Amount,Currency',
  ...accounts.flatMap(({ currency, payments }) =>
    payments.map(({ day, payer, purpose, amount }) => `2026-01-${day},${payer},${purpose},${amount}.00,${currency}`),
  ),
];

const toSection = ({ id, currency, payments }: Account) => [
  `Account ${id} (${currency})`,
  'Date;Details;Payer;Payee;Amount;Transaction ID',
  ...payments.map(
    ({ day, payer, purpose, amount, number }) =>
      `${day}.01.2026;${purpose};${payer};Alder Valley Growers;${amount},00;FT${700_000 + number}`,
  ),
];

const toMt940 = ({ id, currency, payments }: Account) => [
  `:20:STATEMENT\n:25:${id}\n:60F:C260110${currency}0,`,
  ...payments.map(
    ({ day, payer, purpose, amount, number }) =>
      `:61:2601${day}C${amount},NTRFNONREF//FT${700_000 + number}\n:86:166?00Gutschrift?20${purpose}?32${payer}`,
  ),
  '-',
];

const toCamt = ({ id, currency, payments }: Account) => [
  `<Stmt><Acct><Id><IBAN>${id}</IBAN></Id><Ccy>${currency}</Ccy></Acct>`,
  ...payments.map(
    ({ day, payer, purpose, amount, number }) =>
      `<Ntry><Amt>${amount}</Amt><CdtDbtInd>CRDT</CdtDbtInd><BookgDt><Dt>2026-01-${day}</Dt></BookgDt>
      <AcctSvcrRef>ZV${900_000_000 + number}</AcctSvcrRef><NtryDtls><TxDtls><RltdPties><Dbtr><Nm>${payer}</Nm></Dbtr>
      </RltdPties><RmtInf><Ustrd>${purpose}</Ustrd></RmtInf></TxDtls></NtryDtls></Ntry>`,
  ),
  '</Stmt>',
];

const toOfx = ({ id, currency, payments }: Account) => [
  `<STMTRS><CURDEF>${currency}<BANKACCTFROM><ACCTID>${id}</BANKACCTFROM>`,
  ...payments.map(
    ({ day, payer, purpose, amount, number }) =>
      `<STMTTRN><DTPOSTED>202601${day}<TRNAMT>${amount}<FITID>${50_000 + number}<NAME>${payer}<MEMO>${purpose}</MEMO></STMTTRN>`,
  ),
  '</STMTRS>',
];

const writers = {
  table: withCurrencyColumn,
  sections: (accounts) => accounts.flatMap(toSection),
  MT940: (accounts) => accounts.flatMap(toMt940),
  CAMT: (accounts) => ['<BkToCstmrStmt>', ...accounts.flatMap(toCamt), '</BkToCstmrStmt>'],
  OFX: (accounts) => ['<OFX>', ...accounts.flatMap(toOfx), '</OFX>'],
} satisfies Record<string, (accounts: readonly Account[]) => string[]>;

type Format = keyof typeof writers;
export const formats = Object.keys(writers) as Format[];

export const writeStatement = (format: Format, accounts: readonly Account[]): string =>
  writers[format](accounts).join('\n');
