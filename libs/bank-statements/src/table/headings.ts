import { mapValues, orderBy } from 'es-toolkit';
import type { Language } from '@jointly/tables';

/** What a column of a bank's list contains. */
export type Role =
  /** A heading that says that it is the day of booking. It counts before one that only says "date". */
  | 'bookingDay'
  | 'day'
  /** The day of value, or the day on which the payment was begun. */
  | 'valueDay'
  | 'text'
  | 'amount'
  | 'in'
  | 'out'
  /** The direction in words, such as "credit" or "DR". */
  | 'side'
  | 'balance'
  | 'currency'
  | 'status'
  | 'reference'
  /** A column that is known but not needed. */
  | 'other';

/** Names by language, separated by "|", in lower case and without accents. */
type Names = Readonly<Partial<Record<'en' | 'fr' | 'es' | 'de' | 'other', string>>>;

/** The names that banks and mobile money services give their columns. */
const names: Readonly<Record<Role, Names>> = {
  bookingDay: {
    en: 'posted date|post date|book date|booked|booked at|booking date|posting date|posted|completed|completion time|completed date|date completed',
    fr: 'date compta|date comptable|date de comptabilisation',
    es: 'fecha contable',
    de: 'buchung|buchungstag|buchungsdatum',
  },
  day: {
    en: 'date|day|trans date|entry date|op date|transaction date|txn date|time|date time',
    fr: 'date operation|date op|date d operation|jour|date de l operation|date et heure',
    es: 'fecha|fecha operacion|f operacion|f oper|fecha oper|fec operacion|fecha de operacion|fecha movimiento|fecha y hora|dia',
    de: 'datum',
    other:
      'data|data operacao|data lancamento|data movimento|tarih|islem tarihi|tarehe|ቀን|дата|дата операции|дата проводки|التاريخ|تاريخ|tanggal',
  },
  valueDay: {
    en: 'value date|effective date|value dt|val date|value|initiation time|initiated|initiated date|started|started date|created|created date',
    fr: 'date valeur|date val|date de valeur|valeur',
    es: 'fecha valor|f valor|fec valor|fecha de valor',
    de: 'valuta|valutadatum|wertstellung|wert',
    other: 'data valor|data valuta',
  },
  text: {
    en: 'details|description|narration|narrative|particulars|text|party|name|payee|payer|sender|remarks|memo|transaction details|counterparty|customer|from|to|from to|other party|message',
    fr: 'libelle|operation|intitule|motif|nom|nature|nature de l operation|beneficiaire|donneur d ordre|communication|objet|client|expediteur|detail|details de l operation',
    es: 'concepto|detalle|descripcion|nombre|beneficiario|ordenante|glosa|observaciones|motivo|remitente|movimiento',
    de: 'buchungstext|verwendungszweck|auftraggeber|empfanger|auftraggeber empfanger|beguenstigter|begunstigter|zahlungspflichtiger|name zahlungsbeteiligter',
    other:
      'descricao|historico|descrizione|causale|omschrijving|naam omschrijving|mededelingen|aciklama|maelezo|ዝርዝር|መግለጫ|назначение платежа|назначение|описание|контрагент|البيان|الوصف',
  },
  amount: {
    en: 'amount|amt|transaction amount|value amount|sum|net amount|booked amount|posted amount',
    fr: 'montant|somme|montant net',
    es: 'importe|monto|valor|cantidad',
    de: 'betrag|umsatz|buchungsbetrag',
    other:
      'importo|valore|bedrag|tutar|tutari|islem tutari|сумма|сумма операции|kiasi|quantia|montante|መጠን|ብር|የገንዘብ መጠን|المبلغ',
  },
  in: {
    en: 'credit|credits|credit amount|cr|deposit|deposits|deposit amt|paid in|money in|received|receipts|in|incoming|lodgement',
    fr: 'credit euros|recette|recettes|entree|entrees|encaissement|encaissements|versement|versements|recu|depot|depots',
    es: 'credito|creditos|haber|abono|abonos|ingreso|ingresos|deposito|depositos|entrada|entradas|recibido',
    de: 'gutschrift|haben|eingang|einnahmen|gutschriften',
    other: 'entrate|avere|alacak|ገቢ|кредит|приход|поступление|зачисление|دائن',
  },
  out: {
    en: 'debit|debits|debit amount|dr|withdraw|withdrawal|withdrawals|withdrawal amt|withdrawn|paid out|money out|payments|out|outgoing|sent',
    fr: 'debit euros|depense|depenses|sortie|sorties|decaissement|decaissements|retrait|retraits|envoye',
    es: 'debito|debitos|debe|cargo|cargos|egreso|egresos|retiro|retiros|salida|salidas|enviado',
    de: 'belastung|soll|lastschrift|ausgang|ausgaben|belastungen',
    other: 'uscite|dare|saida|saidas|borc|ወጪ|дебет|расход|списание|مدين',
  },
  side: {
    en: 'dr cr|cr dr|d c|c d|dc|cd|debit credit|credit debit|direction|sign|type|transaction type|in out|side',
    fr: 'sens|debit ou credit|signe',
    es: 'tipo|signo|naturaleza|debito credito|cargo abono|tipo de movimiento',
    de: 'soll haben|s h|sh|kennzeichen|vorzeichen',
    other: 'af bij|borc alacak',
  },
  balance: {
    en: 'balance|running balance|closing balance|balance after|available balance|ledger balance|book balance',
    fr: 'solde|solde apres|nouveau solde',
    es: 'saldo|saldo contable|saldo disponible',
    de: 'kontostand|saldo nach buchung',
    other: 'saldo na mutatie|bakiye|salio|ቀሪ|ቀሪ ሂሳብ|остаток|баланс|الرصيد',
  },
  currency: {
    en: 'currency|ccy',
    fr: 'devise|monnaie',
    es: 'moneda|divisa',
    de: 'wahrung',
    other: 'moeda|valuta conto|валюта',
  },
  status: {
    en: 'status|transaction status|state',
    fr: 'statut|etat',
    es: 'estado',
    de: 'info',
    other: 'estado da transacao|durum|статус|stato|situacao|الحالة',
  },
  reference: {
    en: 'reference|ref|ref no|reference no|reference number|receipt|receipt no|receipt number|transaction id|txn id|transaction no|transaction number|id|cheque no|chq ref no|cheque|check number|trans id|order id',
    fr: 'numero d operation|numero operation|n operation|reference operation|id transaction|id de transaction|numero de transaction|piece',
    es: 'referencia|comprobante|documento|numero de operacion|no operacion|n de operacion|numero de comprobante',
    de: 'referenz|belegnummer|kundenreferenz',
    other: 'numero documento|fis no|የግብይት ቁጥር|номер документа|номер операции',
  },
  other: {
    en: 'no|code|branch|office|account|account no|account number|fee|fees|charge|charges|commission|tax|bank code|category|phone|phone number|original amount|foreign amount|original currency|rate|exchange rate',
    fr: 'n|numero|agence|compte|compte du tiers|frais|taxe|code banque|categorie|telephone|montant d origine|montant en devise|devise d origine|taux|cours',
    es: 'oficina|agencia|sucursal|cuenta|comision|impuesto|codigo|categoria|telefono|importe original|monto original|moneda original|tipo de cambio',
    de: 'konto|kontonummer|iban|bic|blz|gebuhr|originalbetrag|originalwahrung|umrechnungskurs|kurs',
  },
};

/** The names of each column in all languages. */
export const bankHeadings = mapValues(names, (words) => Object.values(words).flatMap((all: string) => all.split('|')));

/** What a person can say that a column contains. */
export const bankMeanings = [
  'day',
  'text',
  'amount',
  'in',
  'out',
  'side',
  'balance',
  'currency',
  'status',
  'reference',
] as const;

/** The language of most headings. German counts as French, since both write figures alike. */
export function languageOfHeadings(headings: readonly string[]): Language {
  const counts = (['en', 'fr', 'es', 'de'] as const).map((language) => {
    const all = new Set(Object.values(names).flatMap((one) => one[language]?.split('|') ?? []));
    return { language, count: headings.filter((heading) => all.has(heading)).length };
  });
  const [most, next] = orderBy(counts, ['count'], ['desc']);
  if (!most || most.count === next?.count) return undefined;
  return most.language === 'de' ? 'fr' : most.language;
}
