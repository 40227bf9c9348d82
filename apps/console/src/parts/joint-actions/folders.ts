import { actionKindTable, isIdOf, kindOfId, type ActionKind } from '@jointly/kernel';

/** The first part of the address of a joint action’s or a quality mark’s page, by its type. */
export const folders = {
  BulkPurchase: 'purchases',
  OrderRound: 'rounds',
  JointSale: 'sales',
  Campaign: 'campaigns',
  RecordedAction: 'recorded',
  SharedAsset: 'equipment',
  Consortium: 'consortia',
  QualityMark: 'marks',
} as const;

/** Maps the prefix of another id to the page that shows it. For example, "mark_7f3a" is shown at `/marks/mark_7f3a`. */
const otherPages: Readonly<Record<string, string>> = { meeting: 'meetings', mark: 'marks' };

/** Returns the kind with which an id begins, such as "round" for "round_7f3a". */
export const getIdPrefix = (id: string): string => id.replace(/_.*/s, '');

/** Returns the path of the page of a joint action, a quality mark or a meeting; undefined for any other id. */
export function findPathOfAction(id: string): string[] | undefined {
  const kind = kindOfId(id);
  const page = kind ? folders[actionKindTable[kind].typeName] : otherPages[getIdPrefix(id)];
  return page ? [page, id] : undefined;
}

/** Whether a text from an address is the id of a joint action of one of these kinds, in a form that the API accepts. */
export const isValidIdOf = (text: string, ...kinds: readonly ActionKind[]): boolean =>
  isIdOf(text, ...kinds) && /^[a-z]+_[\w-]{1,70}$/.test(text);
