// The diagnostic study of a cluster: where it stands.
import { Type } from '@sinclair/typebox';
import { defineEvent, described, named, optional } from '@jointly/kernel';
import { idSchema, listSchema, nameSchema, objectSchema } from '../../framework/schemas';
import { evidenceAbout } from '../../parts/evidence';
import { declineReasonSchema } from '../../parts/decline-reason';

const demandSchema = named(
  'BuyerDemand',
  'What a buyer would take from a cluster.',
  objectSchema({
    buyer: described(nameSchema, 'The firm or the kind of buyer, such as hotels on the coast. Name no person.'),
    product: described(nameSchema, 'What it would buy.'),
    requirements: optional(nameSchema, 'How much, and on what terms, such as 20 t a year with a certificate.'),
  }),
);

const capacitySchema = named(
  'InstitutionCapacity',
  'What a support institution can do for a cluster.',
  objectSchema({
    institution: described(nameSchema, 'Its name, such as that of a municipality or a university.'),
    offers: described(nameSchema, 'The services that it offers.'),
    lacks: optional(nameSchema, 'What it would need to serve the cluster better.'),
  }),
);

const findings = Type.Array(nameSchema, { maxItems: 20, default: [] });

export const studyFields = {
  hindrances: described(
    Type.Array(declineReasonSchema, { maxItems: 10, uniqueItems: true, default: [] }),
    'What keeps enterprises from acting together, as they say themselves.',
  ),
  strengths: described(findings, 'What the cluster is good at.'),
  weaknesses: described(findings, 'What it lacks.'),
  opportunities: described(findings, 'What it could use.'),
  threats: described(findings, 'What could harm it.'),
  demand: optional(listSchema(demandSchema, 50), 'What buyers ask for. A study that did not assess this has no list.'),
  capacities: optional(
    listSchema(capacitySchema, 50),
    'What support institutions can do. A study that did not assess this has no list.',
  ),
};

export const ClusterStudied = defineEvent(
  'ClusterStudied',
  'A study found where a cluster stands. It replaces the previous one.',
  { clusterId: idSchema, ...studyFields, evidence: evidenceAbout('clusterId') },
);
