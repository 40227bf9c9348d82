// Edits the title and the other texts of a joint action, a quality mark, a cluster, a network or the association.
import { Type } from '@sinclair/typebox';
import { mapValues, partition, pick } from 'es-toolkit';
import {
  ifSet,
  isIdOf,
  kindOfId,
  optional,
  streamId,
  type ActionKind,
  type Command,
  type Policy,
  type StreamId,
} from '@jointly/kernel';
import { hasRoleOrOffice, officeIn, roleRefusal, determinePlace, type AssociationLookups } from '../../authority';
import { noSuch, refusal } from '../../framework/refusals';
import { idSchema, nameSchema, objectSchema, textSchema, type FieldValues } from '../../framework/schemas';
import { associationStream, supplyAgreementStream } from '../../framework/streams';
import type { Item } from '../../parts/item';
import type { EditedText, TitleEvent } from '../../party-states/entry/events';
import { agreementCodeSchema, roundReference } from '../../parts/round-code';

export type EntryCommand = Pick<Command<{ readonly id: string }>, 'association' | 'data'>;

/** Maps the prefix of an id to the category of its stream, for what has a title and is no joint action or person. */
const otherTitledCategories = new Map([
  ['cluster', 'cluster'],
  ['network', 'network'],
  ['mark', 'qualityMark'],
]);

const prefixOf = (id: string): string => id.slice(0, id.indexOf('_'));

/** The stream of an association, a cluster, a network, a joint action or a quality mark; undefined for anything else. */
export function titledStream({ association, data: { id } }: EntryCommand): StreamId | undefined {
  if (id === association) return associationStream(association);
  const category = kindOfId(id) ?? otherTitledCategories.get(prefixOf(id));
  return category === undefined ? undefined : streamId(category, association, id);
}

/** The stream of anything that has only texts to correct. A supply agreement has a code in place of a title. */
export const textStream = ({ association, data }: EntryCommand): StreamId | undefined =>
  data.id !== association && prefixOf(data.id) === 'agreement'
    ? supplyAgreementStream(association, data.id)
    : titledStream({ association, data });

const otherTexts = {
  goods: optional(nameSchema, 'The correct name of the goods of a purchase or a sale.'),
  specification: optional(textSchema(2000), 'The correct wording of their required quality.'),
  collection: optional(nameSchema, 'Where and when members collect the goods of a purchase.'),
  purpose: optional(textSchema(2000), 'The correct wording of a campaign’s goal.'),
  salesRule: optional(textSchema(1000), 'The correct wording of which sales count for a campaign.'),
  sector: optional(nameSchema, 'The correct trade of a cluster or an enterprise.'),
  territory: optional(nameSchema, 'The correct territory of a cluster.'),
  question: optional(nameSchema, 'The correct wording of the resolution that `partId` and `itemId` name.'),
  code: optional(
    agreementCodeSchema,
    'The correct code of a round or a supply agreement. The agreement, its rounds that are not ordered yet, and later rounds get it too.',
  ),
};

/** The field of `CorrectEntry` by which each text is edited. */
export const fieldOfText = {
  TITLE: 'name',
  GOODS: 'goods',
  SPECIFICATION: 'specification',
  COLLECTION: 'collection',
  PURPOSE: 'purpose',
  SALES_RULE: 'salesRule',
  SECTOR: 'sector',
  TERRITORY: 'territory',
  QUESTION: 'question',
  CODE: 'code',
} as const satisfies Record<EditedText, string>;

const editedTexts = Object.keys(fieldOfText) as EditedText[];

/** The texts that a joint action has besides its title. */
const otherTextsByKind: Readonly<Record<ActionKind, readonly EditedText[]>> = {
  bulkPurchase: ['GOODS', 'SPECIFICATION', 'COLLECTION'],
  orderRound: ['CODE'],
  sharedAsset: [],
  consortium: [],
  jointSale: ['GOODS', 'SPECIFICATION'],
  campaign: ['PURPOSE', 'SALES_RULE'],
  recordedAction: [],
};

/** The texts that another entry has besides its name, by the prefix of its id. */
const otherTextsByPrefix = new Map<string, readonly EditedText[]>([
  ['cluster', ['SECTOR', 'TERRITORY']],
  ['enterprise', ['SECTOR']],
]);

/** The fields whose value before the edit is given in `former`. Only the keys of this object are used. */
const comparedFields = {
  ...otherTexts,
  name: nameSchema,
  village: nameSchema,
  phone: nameSchema,
  email: nameSchema,
  isBuyer: nameSchema,
};

export const textFields = {
  partId: optional(
    idSchema,
    'A meeting of the consortium, or a joint run or maintenance of the asset. `name` is then its title.',
  ),
  itemId: optional(idSchema, 'The item on that meeting’s agenda whose `question` is edited.'),
  ...otherTexts,
  // The API fills this in. Clients can't.
  former: optional(
    objectSchema(mapValues(comparedFields, () => optional(Type.String()))),
    'What each field says before the edit.',
  ),
};

export type Edit = FieldValues<typeof textFields> & { readonly id: string; readonly name?: string };

/**
 * Says who may edit. Coordinators edit all texts, and treasurers edit those of suppliers. In a consortium, any officer
 * edits the texts of meetings, and the chair or the manager edits the other texts.
 */
export const mayEdit: Policy<Edit, unknown, AssociationLookups> = (command, state, known) => {
  // A role can be limited to one cluster or joint action. `place` names the two that this edit is about.
  const place = determinePlace(state, command.data);
  const isOfMeeting = command.data.partId !== undefined && isIdOf(command.data.id, 'consortium');
  if (isOfMeeting && officeIn(known.owner, command.actor)) return undefined;
  const isOfSupplier = prefixOf(command.data.id) === 'supplier';
  const roles = isOfSupplier ? (['COORDINATOR', 'TREASURER'] as const) : (['COORDINATOR'] as const);
  if (hasRoleOrOffice(known, command, roles, place)) return undefined;
  const nobodyElseAllowed = undefined;
  return roleRefusal(known.association.state, command, roles, nobodyElseAllowed, place);
};

/** Lists the texts that the edited entry has. An agenda item has only a question, and a meeting or run only a title. */
function listEditableTexts(association: string, { id, partId, itemId }: Edit): readonly EditedText[] {
  const kind = kindOfId(id);
  // A recorded action is corrected as a whole, by two people.
  if (kind === 'recordedAction') return [];
  if (itemId !== undefined) return ['QUESTION'];
  if (id === association || partId !== undefined) return ['TITLE'];
  if (prefixOf(id) === 'agreement') return ['CODE'];
  if (kind) return ['TITLE', ...otherTextsByKind[kind]];
  return ['TITLE', ...(otherTextsByPrefix.get(prefixOf(id)) ?? [])];
}

export const hasTheseTexts: Policy<Edit, unknown, unknown> = ({ association, data }) => {
  const editableTexts = listEditableTexts(association, data);
  const unknownText = editedTexts.find(
    (text) => data[fieldOfText[text]] !== undefined && !editableTexts.includes(text),
  );
  return unknownText && refusal('NO_SUCH_TEXT', { field: fieldOfText[unknownText] });
};

/** Whether the edit changes the required quality of a purchase to which members have already committed. */
export function changesBindingQuality(state: object, { data: { specification } }: Command<Edit>): boolean {
  const { item, commitments } = state as { item?: Item; commitments?: { readonly size: number } };
  const hasCommitments = (commitments?.size ?? 0) > 0;
  const changesQuality = specification !== undefined && specification !== item?.specification;
  return hasCommitments && changesQuality;
}

/**
 * Prepares an edit for its approver. `before` has the old wording of the changed texts. `leftOut` sets each unchanged
 * text to undefined, so that spreading it over the input hides that text.
 */
export function describeEdit({ former = {}, ...texts }: Edit) {
  const fields = Object.values(fieldOfText).filter((field) => texts[field] !== undefined);
  const [unchangedFields, changedFields] = partition(fields, (field) => texts[field] === former[field]);
  return {
    before: pick(former, changedFields),
    leftOut: Object.fromEntries(unchangedFields.map((field) => [field, undefined])),
  };
}

type Parts = { has(id: string): boolean } | undefined;

/** Requires that the meeting, joint run or maintenance that `partId` names exists. */
export const partExists: Policy<Edit, object, unknown> = ({ data: { partId } }, state) => {
  if (partId === undefined) return undefined;
  const { meetings, runs, maintenance } = state as { meetings?: Parts; runs?: Parts; maintenance?: Parts };
  return [meetings, runs, maintenance].some((parts) => parts?.has(partId)) ? undefined : noSuch('entry', 'partId');
};

/** If a round's code changes, a title that is only its reference changes too. */
export function withFollowingTitle(state: object, edit: Edit): Edit {
  if (edit.code === undefined || !('reference' in state)) return edit;
  const { reference, number, title } = state as { reference: string; number: number; title: string };
  return (edit.name ?? title) === reference ? { ...edit, name: roundReference(edit.code, number) } : edit;
}

/** Builds one event for each text that is given and differs from the former one. */
export const textEvents = ({ id: subjectId, partId, itemId, former, ...texts }: Edit): TitleEvent[] =>
  editedTexts.flatMap((edited): TitleEvent[] => {
    const text = texts[fieldOfText[edited]];
    const formerText = former?.[fieldOfText[edited]];
    if (text === undefined || text === formerText) return [];
    const isTitleOfWholeEntry = edited === 'TITLE' && partId === undefined;
    if (isTitleOfWholeEntry)
      return [{ type: 'TitleCorrected', data: { subjectId, title: text, ...ifSet({ formerText }) } }];
    return [{ type: 'TextEdited', data: { subjectId, edited, text, ...ifSet({ partId, itemId, formerText }) } }];
  });
