// A cluster's partner clusters, and what came of the partnerships, as events store them.
import { defineEvent, described, enumSchema, optional, personal } from '@jointly/kernel';
import {
  idSchema,
  instantSchema,
  integerBetween,
  nameSchema,
  optionalFlag,
  reasonSchema,
} from '../../framework/schemas';
import { evidenceAbout } from '../../parts/evidence';

export const twinFields = {
  name: described(nameSchema, 'The name of the partner cluster. It need not use Jointly.'),
  territory: described(nameSchema, 'Its country or region.'),
};

export const twinningResultFields = {
  twinId: described(idSchema, 'The partner cluster.'),
  kind: described(
    enumSchema('TwinningResultKind', 'What came of a partnership between clusters.', {
      VISIT: 'One cluster visited the other.',
      PARTNERSHIP: 'Firms of both clusters do business with each other.',
      CLUB: 'A club or a network with members of both clusters was founded.',
      JOINT_VENTURE: 'Firms of both clusters founded a company together.',
    }),
    'The kind of benefit that came from the twinning.',
  ),
  title: described(nameSchema, 'Its name, such as that of the company.'),
  happenedAt: described(instantSchema, 'When it took place or was founded.'),
  participants: optional(integerBetween(1, 100_000), 'The firms or people in it, of both clusters.'),
};

export const twinningEvents = [
  defineEvent('ClusterTwinned', 'A cluster named a partner cluster.', {
    clusterId: idSchema,
    twinId: idSchema,
    ...twinFields,
    /** Set if it takes the place of the partner cluster with this id, whose results stay. */
    isEdit: optionalFlag(),
  }),
  defineEvent(
    'TwinningResultRecorded',
    'A visit, a partnership, a club or a joint venture with a partner cluster was recorded.',
    {
      clusterId: idSchema,
      resultId: idSchema,
      ...twinningResultFields,
      evidence: optional(evidenceAbout('clusterId')),
    },
  ),
  defineEvent('TwinningRecordRemoved', 'A partner cluster with its results, or one wrong result, was removed.', {
    clusterId: idSchema,
    twinningId: idSchema,
    reason: personal(reasonSchema, 'clusterId'),
  }),
] as const;
