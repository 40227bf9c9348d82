// Loads present states from the log. No read model has to catch up for them, and no rights are checked.
import {
  bulkPurchaseStream,
  consortiumStream,
  enterpriseStream,
  personStream,
  recordedActionStream,
  sharedAssetStream,
  signInStream,
  type BulkPurchaseState,
  type ConsortiumState,
  type EnterpriseState,
  type PersonState,
  type RecordedActionState,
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
export const loadConsortium = stateLoader<ConsortiumState>(consortiumStream);
export const loadRecordedAction = stateLoader<RecordedActionState>(recordedActionStream);
export const loadAsset = stateLoader<SharedAssetState>(sharedAssetStream);

export const loadSignIn = async ({ association, load }: ReadModels): Promise<SignInState> =>
  (await load<SignInState>(signInStream(association))).state;

/** The association as the read model `directory` has it. @throws Fault NOT_FOUND */
export async function requireAssociation({ directory }: ReadModels): Promise<AssociationDocument> {
  const association = await directory.association();
  if (!association) throw notFound('association');
  return association;
}
