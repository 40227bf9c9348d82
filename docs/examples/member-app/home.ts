// The one query that fills the first screen, and its answer.
export const firmFields = `id name
  results { saved { amount currency } }
  baskets { id status isPaidAhead mostToPay { amount currency } round { id title closesAt }
    lines { article { code name unit } quantity amount { amount currency } } }
  bills { id purpose dueAt open { amount currency } paymentReference payTo { provider number holder }
    memberInvoice { number } paymentNotice { status } }`;

export const homeQuery = `query Home {
  me { person { name } toDo { command } enterprises { ${firmFields} } }
  association { currency }
  bulkPurchases(first: 20, phases: [COMMITTING]) { nodes { id title termsVersion item { unit }
    part { enterprise { id } commitment { counts quantity { value } estimatedCost { amount currency } } } } }
}`;

export type Money = { amount: string; currency: string };
export type Article = { code: string; name: string; unit: string };

export interface Basket {
  id: string;
  status: 'NO_ANSWER' | 'EMPTY' | 'FILLED' | 'LEFT_OUT';
  isPaidAhead: boolean | null;
  mostToPay: Money;
  round: { id: string; title: string; closesAt: string };
  lines: { article: Article; quantity: string; amount: Money }[];
}

export interface Bill {
  id: string;
  purpose: string | null;
  dueAt: string;
  open: Money;
  paymentReference: string | null;
  payTo: { provider: string; number: string; holder: string } | null;
  memberInvoice: { number: string } | null;
  paymentNotice: { status: string } | null;
}

export interface Firm {
  id: string;
  name: string | null;
  results: { saved: Money } | null;
  baskets: Basket[] | null;
  bills: Bill[] | null;
}

export interface Purchase {
  id: string;
  title: string;
  termsVersion: number;
  item: { unit: string };
  part: {
    enterprise: { id: string };
    commitment: { counts: boolean; quantity: { value: string }; estimatedCost: Money } | null;
  } | null;
}

export interface Home {
  me: { person: { name: string } | null; toDo: { command: string | null }[]; enterprises: Firm[] };
  association: { currency: string };
  bulkPurchases: { nodes: Purchase[] };
}

export const money = ({ amount, currency }: Money) => `${amount} ${currency}`;
export const day = (time: string) => new Date(time).toLocaleDateString();
