// Reads a spreadsheet of past actions, and turns each action into the input of a record.
import { memoize } from 'es-toolkit';
import { Temporal } from 'temporal-polyfill';
import type { RecordInput } from '@jointly/domain';
import type { ReadModels } from '@jointly/installation';
import { currencyDigits, Decimal, ifSet, instant, roundMoney, type EnterpriseId } from '@jointly/kernel';
import { wholeList } from '@jointly/read-models';
import { pastActions, readListInThread, type ListChoices, type ListedAction } from '@jointly/tables';
import { decodeContent } from '../../../core/fields/list-choices';
import { requireAssociation } from '../../../core/queries/states';

export interface SentList {
  readonly text?: string | null;
  readonly file?: string | null;
  readonly choices?: ListChoices;
  readonly isEstimate?: boolean;
}

/** Former members are known too, since they may have taken part before they left. @throws UnreadableTable */
export async function readActions(list: SentList, models: ReadModels) {
  const { currency } = await requireAssociation(models);
  const { entries: enterprises } = await models.directory.enterprises(wholeList);
  const { entries: suppliers } = await models.directory.suppliers(wholeList);
  const known = {
    currency,
    decimals: currencyDigits(currency),
    members: enterprises
      .filter(({ membership }) => membership !== 'NONE')
      .map(({ id, name, memberNumber, membership }) => ({ id, memberNumber, membership, name: models.name(name) })),
    suppliers: suppliers.map(({ id, name }) => ({ id, name: models.name(name) })),
  };
  return readListInThread(pastActions, { content: decodeContent(list), known, choices: list.choices ?? {} });
}

/** Returns the function that makes an action's record. It posts nothing and has no papers, so its saving is an estimate. */
export function recordMaker({ currency, timeZone }: Readonly<Record<'currency' | 'timeZone', string>>) {
  const toMoney = (amount: string | undefined) => (amount ? roundMoney(new Decimal(amount), currency) : undefined);
  const startOf = memoize((day: string) =>
    instant(Temporal.PlainDate.from(day).toZonedDateTime(timeZone).epochMilliseconds),
  );
  return (action: ListedAction): Omit<RecordInput, 'clusterId'> => {
    const { kind, title, supplierId, partyMemberId, parts, priceAlone } = action;
    const hasQuantities = parts.some(({ quantity }) => quantity);
    // A member can contribute to a campaign without a stand.
    const noQuantity = kind === 'CAMPAIGN' && hasQuantities ? '0' : undefined;
    const rows = parts.map(({ memberId, quantity = noQuantity, amount, alone }) => ({
      enterpriseId: memberId as EnterpriseId,
      ...ifSet({ quantity, amount: toMoney(amount), alone: toMoney(alone) }),
    }));
    const optionalFields = ifSet({
      supplierId,
      partyMemberId: partyMemberId as EnterpriseId | undefined,
      partyName: supplierId ? undefined : action.party || undefined,
      reference: action.reference || undefined,
      unit: hasQuantities ? action.unit : undefined,
      amount: toMoney(action.amount),
      costs: toMoney(action.costs),
      tax: toMoney(action.tax),
      grant: toMoney(action.grant),
      priceAlone: priceAlone ? { amount: priceAlone, currency } : undefined,
    });
    return { kind, title, happenedAt: startOf(action.day), settlement: 'OUTSIDE', rows, ...optionalFields };
  };
}
