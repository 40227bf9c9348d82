// Titles and some other texts can be edited later with the mutation `correctEntry`. This file finds the present wording
// of those texts, and their earlier edits.
import { Type } from '@sinclair/typebox';
import {
  actionStream,
  CorrectCluster,
  CorrectEntry,
  editedTextSchema,
  fieldOfText,
  idSchema,
  instantSchema,
} from '@jointly/domain';
import type { ReadModels } from '@jointly/installation';
import { described, ifSet, isIdOf, nullable } from '@jointly/kernel';
import { defineDocument, directory, history } from '@jointly/read-models';
import { getEntityQuery, typeOfId, type Identified } from '../../core/entities/entity-registry';
import { defineField } from '../../core/fields/define-field';
import { IdArgs } from '../../core/fields/general.args';
import { defineQuery } from '../../core/queries/query';
import { refusalNow } from '../../core/queries/refusal';
import type { Viewer } from '../../core/rights/viewer';

const mostEdits = 20;

const edited = described(editedTextSchema, 'Says whether it is the title, the name of the goods or another wording.');

const presentText = defineDocument('PresentText', 'A text as it reads now.', {
  edited,
  text: described(Type.String(), 'What it says.'),
});

const textEdit = defineDocument('TextEdit', 'One edit of a text.', {
  edited,
  text: described(Type.String(), 'What it said after the edit.'),
  formerText: nullable(Type.String(), 'What it said before. Null if there was none, or if that was not recorded.'),
  editedAt: described(instantSchema, 'From this time on, pages and new papers have the new words.'),
});

const editableTextsShape = defineDocument('EditableTexts', 'The title and the other texts of one thing.', {
  entry: described(idSchema, 'The `id` for `correctEntry`.'),
  part: nullable(idSchema, 'The `partId` for `correctEntry`. Null for anything but a meeting, a run or maintenance.'),
  mayEdit: described(Type.Boolean(), 'Whether the viewer may edit them.'),
  clusterId: nullable(
    idSchema,
    'The cluster of a joint action. Null unless the viewer may send `correctCluster` for it.',
  ),
  texts: described(Type.Array(presentText), 'Each wording that can be edited, as it reads now.'),
  edits: described(Type.Array(textEdit), `The latest ${mostEdits} edits, the newest first.`),
});

/** Returns the id of a joint action's cluster, if the viewer may correct the cluster. Otherwise it returns null. */
async function findCorrectableCluster(id: string, viewer: Viewer, models: ReadModels): Promise<string | null> {
  const stream = actionStream({ association: viewer.association, data: { id } });
  if (!stream) return null;
  const { clusterId } = (await models.load(stream)).state as { readonly clusterId: string };
  const refusal = await refusalNow(CorrectCluster, { actionId: id, clusterId }, viewer, models);
  return refusal ? null : clusterId;
}

const textsById = defineQuery({
  waitsFor: [history],
  async answer(viewer, { id }: Identified, models) {
    // A meeting's questions are left out of `texts`, since its agenda shows their present wording. Their edits are
    // listed.
    const texts = (await models.history.texts.of([id])).filter((text) => text.edited !== 'QUESTION');
    // A meeting, a run or maintenance belongs to an owner, such as an asset. `correctEntry` then takes the owner's id
    // as the `entry`, and the thing's own id as the `part`.
    const entry = texts[0]?.owner;
    if (entry === undefined) return null;
    const part = entry === id ? null : id;
    const refusal = await refusalNow(CorrectEntry, { id: entry, ...ifSet({ partId: part }) }, viewer, models);
    const mayEdit = refusal === undefined;
    const edits = (await models.history.texts.edits(id, mostEdits)).map((edit) => ({ ...edit, editedAt: edit.at }));
    const clusterId = mayEdit ? await findCorrectableCluster(id, viewer, models) : null;
    return { entry, part, clusterId, mayEdit, texts, edits, isOfAssociation: id === viewer.association };
  },
});

export const editableTexts = defineField('Query', 'editableTexts', {
  description:
    'The texts of a joint action, a supply agreement, a quality mark, a meeting, a run, maintenance, a cluster, a network or the association, with their edits. Null if it does not exist or the viewer may not see it.',
  type: editableTextsShape,
  args: IdArgs,
  cost: 40,
  async resolve({ id }: IdArgs, { ask }) {
    // The same table also holds the names of categories, under keys that are no ids. This check keeps those rows out.
    const isId = /^[\w-]{1,80}$/.test(id);
    const texts = isId ? await ask(textsById, { id }) : null;
    if (!texts || texts.isOfAssociation) return texts;
    // Whoever sees an asset also sees its runs and maintenance.
    const idToCheck = isIdOf(texts.entry, 'sharedAsset') ? texts.entry : id;
    const [visibleEntity] = await ask(getEntityQuery(typeOfId(idToCheck)), [idToCheck]);
    return visibleEntity ? texts : null;
  },
});

async function readFirmDetails(id: string, models: ReadModels) {
  if (id.startsWith('supplier_')) {
    const [supplier] = await models.directory.suppliersById([id]);
    const { name = null, phone = null, email = null, isBuyer = false } = supplier ?? {};
    const contacts = { phone: models.name(phone), email: models.name(email) };
    return ifSet({ name: models.name(name), ...contacts, isBuyer: String(isBuyer) });
  }
  const [enterprise] = await models.directory.enterprisesById([id]);
  const { name = null, village = null, sector = null } = enterprise ?? {};
  return ifSet({ name: models.name(name), village: models.name(village), sector });
}

/**
 * Returns the present values of the fields that `correctEntry` can change. The query checks no rights, since its answer
 * goes only into the command and never to the client.
 */
export const formerTexts = defineQuery({
  waitsFor: [history, directory],
  latest: true,
  async answer(_viewer, { id }: Identified, models): Promise<Record<string, string>> {
    if (id.startsWith('enterprise_') || id.startsWith('supplier_')) return readFirmDetails(id, models);
    const texts = await models.history.texts.of([id]);
    return Object.fromEntries(texts.map((row) => [fieldOfText[row.edited], row.text ?? '']));
  },
});
