// The field `changes` of a proposal lists what takes effect if the proposal is approved. Each change has old and new
// values, which are filtered by what the viewer may see. Personal values are encrypted in the log. They are decrypted
// here for each request, and stored nowhere.
import { uniq } from 'es-toolkit';
import {
  allEvents,
  listProposalChanges,
  EntryDetail,
  offices,
  type FieldChange,
  type TypedValue,
} from '@jointly/domain';
import { EventRegistry, isSealed, sealedAt, type RecordedEvent, type SealedAt } from '@jointly/kernel';
import {
  accounts,
  orderRounds,
  proposalShape,
  qualityMarks,
  sharedAssets,
  recordedActions,
  trades,
  type ProposalDocument,
} from '@jointly/read-models';
import type { ReadModels } from '@jointly/installation';
import { eventAt } from '../../core/queries/event-at';
import { defineField } from '../../core/fields/define-field';
import { nodesShownTo } from '../../core/entities/node.fields';
import { defineQuery } from '../../core/queries/query';
import { loadPurchaseTax } from '../../core/queries/states';
import type { Viewer } from '../../core/rights/viewer';
import { bearersOfCampaignCosts } from '../campaign/bearers';
import { withArticleNames } from '../order-round/proposed-articles';
import { closingFigures } from '../financial-years/closing-figures';
import { refundOfEmpties } from '../order-round/record-empties';
import { reachOfCorrectedPrice } from '../order-round/correct-price-alone';
import { proposedOrder } from '../order-round/proposed-order';
import { proposedPrices } from '../order-round/proposed-prices';
import { effectOfRetirement } from './retirement';
import { auditorInterests } from './auditor-interests';
import { recordsBilledBefore } from './billed-records';
import { changeShape, markPricesBeforeTax, showChanges, type ValueContent } from './change-shapes';
import { findFormerValues } from './former-values';
import { partyInterests } from './party-interests';
import { waitsFor } from './proposal.fields';
import { mayDecide, withRightsFor } from './rights';
import { showRecordChanges } from './record-changes';
import { withReplacedTexts } from './split-texts';
import { findInterestedFirms } from './who-may-decide.fields';
import { debtsAtClosing, nameErasedFirm } from '../parties/open-debts.queries';

const registry = new EventRegistry(allEvents);

/** The text of a split bank row names other members, and takes no effect. */
const isNoTextOfRow = ({ field }: FieldChange): boolean => field !== 'reference' && field !== 'correctedFrom';

/** The changes of a proposal that the viewer may see. Null if they may not see what it changes. */
const changesShown = defineQuery({
  waitsFor: [...waitsFor, orderRounds, accounts, qualityMarks, sharedAssets, recordedActions, trades],
  async answer(requester, { proposal }: { readonly proposal: ProposalDocument }, models) {
    const viewer = await withRightsFor(proposal, requester);
    if (!(await seesChanges(viewer, proposal, models))) return null;
    // `since` is the number of the event that made the proposal. `upcast` converts the event to its current version.
    const event = registry.upcast(eventAt(proposal.since, models).event);
    const allChanges =
      proposal.status === 'OPEN'
        ? await listOpenChanges(proposal, event, models)
        : await listDecidedChanges(proposal, event, models);
    const changes = proposal.isPartOfRow && !viewer.seesMembers ? allChanges.filter(isNoTextOfRow) : allChanges;
    const visibleChanges = proposal.recordedActionId
      ? await showRecordChanges(await withReplacedTexts(changes, proposal, models), proposal, viewer, models)
      : await hideOthersDetails(changes, viewer, () => findInterestedFirms(proposal, viewer, models));
    const shown = showChanges(visibleChanges, await createFormatter(visibleChanges, event, viewer, models));
    const salesTax = proposal.purchaseId && (await loadPurchaseTax(proposal.purchaseId, models));
    return salesTax ? shown.map(markPricesBeforeTax) : shown;
  },
});

/** Lists the changes of an open proposal with their old values, and further figures for the person who decides. */
async function listOpenChanges(
  proposal: ProposalDocument,
  event: RecordedEvent,
  models: ReadModels,
): Promise<FieldChange[]> {
  const present = {
    state: (await models.load(event.stream)).state,
    now: models.clock.now(),
    formerValues: await findFormerValues(event, models),
  };
  // The further figures are empty for proposals to which they don't apply.
  return [
    ...(await recordsBilledBefore(event, models)),
    ...(await nameArticles(nameErasedFirm(listProposalChanges(event, present), event), proposal, models)),
    ...(await reachOfCorrectedPrice(event, models)),
    ...(await refundOfEmpties(event, models)),
    ...(await effectOfRetirement(event, models)),
    ...(await bearersOfCampaignCosts(event, present.state, models)),
    ...(await proposedPrices(event, models)),
    ...(await auditorInterests(event, models)),
    ...(await partyInterests(proposal, present.state, models)),
    ...(await closingFigures(event, models)),
    ...(await debtsAtClosing(event, models)),
    ...(await proposedOrder(event, models)),
  ];
}

/** Lists the changes of a decided proposal. They have no old values, since those come from the present state. */
function listDecidedChanges(proposal: ProposalDocument, event: RecordedEvent, models: ReadModels) {
  const noPresentState = undefined;
  return nameArticles(listProposalChanges(event, noPresentState), proposal, models);
}

/** Adds the names of the articles to the changes in an order round. Other changes have no articles. */
const nameArticles = (changes: FieldChange[], { roundId }: ProposalDocument, models: ReadModels) =>
  roundId ? withArticleNames(changes, roundId, models) : changes;

/**
 * Whether the viewer may see what a proposal changes. The proposer may, and so may a person who can decide on it now. A
 * viewer who sees all members' figures may too, unless the proposal is about a dispute.
 */
async function seesChanges(viewer: Viewer, proposal: ProposalDocument, models: ReadModels): Promise<boolean> {
  if (proposal.proposedById === viewer.person) return true;
  if (viewer.seesMembers && proposal.kind !== 'DISPUTE') return true;
  return proposal.status === 'OPEN' && mayDecide(viewer, proposal, models);
}

/**
 * Whether the value is a contact, such as a phone number. An `EntryDetail` points to a name or a contact that is in the
 * register of people and suppliers already.
 */
const isContact = ({ field, value }: TypedValue): boolean =>
  value instanceof EntryDetail ? value.detail !== 'name' : ['phone', 'email', 'listedAs'].includes(field);

/**
 * Removes from the changes what the viewer may not see of other people and members.
 * - A viewer who sees all members' figures gets everything.
 * - Any other officer gets everything except the contacts that are in the register already.
 * - A viewer without an office gets no contacts, and no rows about other members. Such a viewer may decide in place of
 * officers who have an interest, and then does get the rows about these officers' firms.
 */
async function hideOthersDetails(
  changes: readonly FieldChange[],
  viewer: Viewer,
  findOfficersFirms: () => Promise<string[]>,
) {
  if (viewer.seesMembers) return changes;
  const isOfficer = viewer.holds(...offices);
  const ownEnterprises = await viewer.ownEnterprises();
  const officersFirms = isOfficer ? [] : await findOfficersFirms();
  const visibleEnterprises = [...ownEnterprises, ...officersFirms];
  const namesOtherMember = ({ type, value }: TypedValue) =>
    type === 'REFERENCE' && String(value).startsWith('enterprise_') && !visibleEnterprises.includes(String(value));
  const isAboutOtherMember = (row: readonly TypedValue[]) => row.length > 1 && row.some(namesOtherMember);
  const isWithheld = (cell: TypedValue) => {
    if (!isContact(cell)) return false;
    const isInRegister = cell.value instanceof EntryDetail;
    return !isOfficer || isInRegister;
  };
  const keepVisible = (row: readonly TypedValue[]) => {
    if (!isOfficer && isAboutOtherMember(row)) return [];
    return row.filter((cell) => !isWithheld(cell));
  };
  return changes.map(({ field, before, after }) => ({ field, before: keepVisible(before), after: keepVisible(after) }));
}

/** A person, a party or another thing that a change refers to. `SealedAt` is a text that is still encrypted. */
type Entry = { readonly [Field in 'name' | 'title' | 'phone' | 'email']?: SealedAt | string | null };

/**
 * Loads the people, parties and other things that the changes refer to, by their ids. Entries with contacts are read
 * from the register without a check of rights, since `hideOthersDetails` has removed the hidden contacts.
 */
async function findNamedEntries(changes: readonly FieldChange[], viewer: Viewer, models: ReadModels) {
  const values = changes.flatMap(({ before, after }) => [...before, ...after]);
  const referencedIds = values.flatMap(({ type, value }) => (type === 'REFERENCE' ? (value as string) : []));
  const registerIds = values.flatMap(({ value }) => (value instanceof EntryDetail ? value.id : []));
  const entries = await Promise.all([
    nodesShownTo(viewer, uniq(referencedIds), models),
    registerIds.length > 0 ? models.directory.personsById(registerIds) : [],
    registerIds.length > 0 ? models.directory.suppliersById(registerIds) : [],
  ]);
  return new Map(entries.flat().map((entry) => [entry.id, entry as Entry]));
}

/**
 * Returns a function that gives the text of a value: a decrypted text, a detail from the register, or the name behind
 * an id. That function returns undefined for a detail that the register lacks, such as a missing phone number.
 */
async function createFormatter(
  changes: readonly FieldChange[],
  event: RecordedEvent,
  viewer: Viewer,
  models: ReadModels,
) {
  const entries = await findNamedEntries(changes, viewer, models);
  const plainText = (text: Entry['name']) => (typeof text === 'string' ? text : models.name(text ?? null));
  return ({ type, value }: TypedValue): ValueContent | undefined => {
    if (isSealed(value)) return { text: plainText(sealedAt(value, event)) };
    if (value instanceof EntryDetail) {
      const text = plainText(entries.get(value.id)?.[value.detail]);
      return text === null ? undefined : { text };
    }
    if (type !== 'REFERENCE') return { text: String(value) };
    const entry = entries.get(value as string);
    return { subjectId: String(value), text: plainText(entry?.name ?? entry?.title) };
  };
}

export const proposalChanges = defineField(proposalShape, 'changes', {
  description:
    'Every field that takes effect if it is approved, with its old and its new value. Show all of them to the person who decides. Null unless the viewer proposed it, can decide on it now, or is a coordinator or a treasurer.',
  type: [changeShape],
  nullable: true,
  cost: 200,
  resolve: (proposal: ProposalDocument, { ask }): Promise<object[] | null> => ask(changesShown, { proposal }),
});
