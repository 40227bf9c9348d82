import {
  AdmitMember,
  ChangeRules,
  CreateCluster,
  DeactivateSupplier,
  ReactivateSupplier,
  RecordPartyInterest,
  ReclassifyEnterprise,
  EndMandate,
  EndMembership,
  GrantRole,
  LocatePlot,
  newClusterId,
  newPaymentAccountId,
  newPersonId,
  newSupplierId,
  personIdSchema,
  ProposePaymentAccount,
  RegisterSupplier,
  RevokeRole,
} from '@jointly/domain';
import { optional } from '@jointly/kernel';
import { associationShape, clusterShape, enterpriseShape, supplierShape } from '@jointly/read-models';
import { allOrNothing, type MutationHandler } from '../../core/commands/handler';
import { mutation } from '../../core/commands/mutation';
import { changedEntity, type PayloadField } from '../../core/commands/payload';
import type { Part } from '../../core/commands/parts';
import { association } from './association.fields';
import { withContacts } from './contacts';
import { enterPerson, person, type PersonData } from './people';
import { RegisterEnterprises } from './member-list/import-members.mutations';
import { registrationMutations } from './registration.mutations';

// These four are payload fields, with which a client can read what its mutation changed.
const theAssociation: PayloadField = {
  field: 'association',
  type: associationShape,
  read: (_written, ask) => ask(association, {}),
};
const theCluster = changedEntity(clusterShape);
const theEnterprise = changedEntity(enterpriseShape);
const theSupplier = changedEntity(supplierShape);

/** Grants a role. If the input has a person's details, that person is entered first. */
const grantRole: MutationHandler = async (work, { person, ...data }) => {
  if (!person) return work.send(GrantRole, data);
  const { commandId } = await enterPerson(work, person as PersonData);
  return work.send(GrantRole, { ...data, personId: newPersonId(commandId) });
};

/**
 * The input names only the mandate. The server looks up the id of the mandate's enterprise, and adds it to the input.
 */
const mandatePart: Part = { field: 'mandateId', follows: ['enterpriseId'] };

/** Mutations to found and run an association: people, clusters, enterprises and suppliers. */
export const associationMutations = [
  ...registrationMutations,
  RegisterEnterprises,
  mutation(ChangeRules, { returns: [theAssociation] }),
  mutation(GrantRole, {
    // The command requires a person's id. The mutation also accepts the details of a person who is not entered yet.
    omit: ['personId'],
    add: {
      personId: optional(personIdSchema, 'The person, as entered in the association’s register.'),
      person: optional(person, 'Who they are, where they are not entered yet.'),
    },
    returns: [theAssociation],
    normalize: withContacts,
    handle: allOrNothing(grantRole),
  }),
  mutation(ProposePaymentAccount, { returns: [theAssociation], creates: ['paymentAccountId', newPaymentAccountId] }),
  mutation(RevokeRole, { returns: [theAssociation] }),

  mutation(CreateCluster, { returns: [theCluster], creates: ['clusterId', newClusterId] }),

  mutation(ReclassifyEnterprise, { returns: [theEnterprise] }),
  mutation(AdmitMember, { returns: [theEnterprise] }),
  mutation(EndMembership, { returns: [theEnterprise] }),
  mutation(EndMandate, { returns: [theEnterprise], part: mandatePart }),
  mutation(LocatePlot, { returns: [theEnterprise] }),

  mutation(RegisterSupplier, {
    returns: [theSupplier],
    creates: ['supplierId', newSupplierId],
    normalize: withContacts,
  }),
  mutation(DeactivateSupplier, { returns: [theSupplier] }),
  mutation(RecordPartyInterest, { returns: [theSupplier] }),
  mutation(ReactivateSupplier, { returns: [theSupplier] }),
];
