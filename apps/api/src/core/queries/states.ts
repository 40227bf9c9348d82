// Loads present states from the log. No read model has to catch up for them, and no rights are checked.
import {
  associationStream,
  bulkPurchaseStream,
  consortiumStream,
  enterpriseStream,
  findOutputTax,
  getRules,
  jointSaleStream,
  personStream,
  recordedActionStream,
  sharedAssetStream,
  signInStream,
  type AssociationState,
  type BulkPurchaseState,
  type ConsortiumState,
  type EnterpriseState,
  type Leaving,
  type PersonState,
  type RecordedActionState,
  type Sale,
  type SharedAssetState,
  type SignInState,
} from '@jointly/domain';
import type { AssociationId, PersonId, StreamId } from '@jointly/kernel';
import type { ReadModels } from '@jointly/installation';
import { notFound } from '../http/fault';
import type { AssociationDocument } from '@jointly/read-models';

/** Makes the function that loads the state of a thing by its id. */
export const stateLoader =
  <State, Id = string>(streamOf: (association: AssociationId, id: Id) => StreamId) =>
  async (id: Id, { association, load }: ReadModels): Promise<State> =>
    (await load<State>(streamOf(association, id))).state;

export const loadPerson = stateLoader<PersonState, PersonId>(personStream);
export const loadEnterprise = stateLoader<EnterpriseState>(enterpriseStream);
export const loadPurchase = stateLoader<BulkPurchaseState>(bulkPurchaseStream);
export const loadSale = stateLoader<Sale>(jointSaleStream);
export const loadConsortium = stateLoader<ConsortiumState>(consortiumStream);
export const loadRecordedAction = stateLoader<RecordedActionState>(recordedActionStream);
export const loadAsset = stateLoader<SharedAssetState>(sharedAssetStream);

/** The association's rate of tax in a purchase. Null if it adds no tax there. */
export async function loadPurchaseTax(id: string, models: ReadModels): Promise<string | null> {
  const purchase = await loadPurchase(id, models);
  if (purchase.status === 'ABSENT') return null;
  const rules = getRules(await models.load<AssociationState>(associationStream(models.association)));
  return findOutputTax(purchase, rules) ?? null;
}

/** Loads the part of the association's state about its archive and its closing. */
export const loadLeaving = async ({ association, load }: ReadModels): Promise<Leaving> =>
  (await load<Leaving>(associationStream(association))).state;

export const loadSignIn = async ({ association, load }: ReadModels): Promise<SignInState> =>
  (await load<SignInState>(signInStream(association))).state;

/** The association as the read model `directory` has it. @throws Fault NOT_FOUND */
export async function requireAssociation({ directory }: ReadModels): Promise<AssociationDocument> {
  const association = await directory.association();
  if (!association) throw notFound('association');
  return association;
}
