// What a cluster wants to reach, and who does what for it. Also figures that people report, such as jobs.
import { Type, type Static, type TSchema } from '@sinclair/typebox';
import { mapValues } from 'es-toolkit';
import {
  actionKinds,
  actionKindTable,
  defineEvent,
  named,
  optional,
  personal,
  quantityValueSchema,
  described,
  enumSchema,
} from '@jointly/kernel';
import { consentSchema, evidenceAbout } from '../../parts/evidence';
import { practiceSchema } from '../firm-reports/events';
import {
  enterpriseIdSchema,
  idSchema,
  instantSchema,
  nameSchema,
  positiveIntegerSchema,
  reasonSchema,
  objectSchema,
  optionalFlag,
  personIdSchema,
  textSchema,
} from '../../framework/schemas';

export const clusterIndicatorSchema = enumSchema('ClusterIndicator', 'A figure that is computed from the log.', {
  TAKING_PART: 'The members that met an obligation in a joint action, each counted once.',
  JOINT_ACTIONS: 'The joint actions that members were asked to.',
  SAVED:
    'What members saved or gained by acting together, in the association’s currency. Only realised amounts count, against hard baselines.',
  KEPT: 'The share of obligations that members met, in percent.',
  TRAINED: 'The members that came to trainings and visits, each counted once.',
  TRADED: 'The members that hired a machine of another member, or let one out, each counted once.',
  PEOPLE_TRAINED: 'The trainers and workers that came to trainings and visits, each counted once.',
  JOBS: 'The jobs that firms reported for the latest published year.',
  JOBS_OF_WOMEN: 'The women among them.',
  JOBS_OF_YOUNG: 'Those under 35 among them.',
  SALES: 'The sales that firms reported for the latest published year, in the association’s currency.',
  EXPORTS: 'The part of these sales that went abroad.',
  JOINT_VENTURES: 'The joint ventures with partner clusters.',
  DIAGNOSTICS: 'The clusters that have a diagnostic study: 0 or 1 for one cluster.',
  PLANS: 'The clusters that have a plan: 0 or 1 for one cluster.',
  ...mapValues(practiceSchema.words, (practice) => `The firms that report this practice: ${practice}`),
});
export type ClusterIndicator = Static<typeof clusterIndicatorSchema>;

const resultLevelSchema = enumSchema('ResultLevel', 'A level of the result chain.', {
  INPUT: 'What is put in, such as money and working days.',
  ACTIVITY: 'What is done.',
  OUTPUT: 'What follows at once, such as members trained.',
  OUTCOME: 'What members do better because of it.',
  IMPACT: 'What it changes for people, such as jobs and income.',
});

export const targetSchema = named(
  'ClusterTarget',
  'A figure that a cluster wants to reach.',
  objectSchema({
    name: described(nameSchema, 'What is counted, such as jobs.'),
    indicator: optional(
      clusterIndicatorSchema,
      'How it is computed from the log. Absent for a figure that people report under this name.',
    ),
    level: described(resultLevelSchema, 'Its place in the result chain.'),
    value: described(quantityValueSchema, 'The figure to reach by the end of the plan.'),
    isLowerBetter: optionalFlag(
      'Set if a reported figure should fall, such as waste. It has no effect with `indicator`.',
    ),
    forWhom: optional(nameSchema, 'Whom it is for, such as women who press oil.'),
    reporterId: optional(
      personIdSchema,
      'Who reports the figure. They need no role for that. If a target has no reporter, the people who plan report it.',
    ),
    every: optional(
      enumSchema('ReportingInterval', 'How often a figure is reported.', {
        MONTH: 'Every month.',
        QUARTER: 'Every three months.',
        HALF_YEAR: 'Every six months.',
        YEAR: 'Every year.',
      }),
      'How often the figure is reported, counted from the start of the plan. A report that is due is a task.',
    ),
  }),
);

const activity = <Name extends TSchema>(responsible: Name) =>
  named(
    'ClusterActivity',
    'A part of a cluster’s plan that somebody carries out.',
    objectSchema({
      name: described(nameSchema, 'What is done.'),
      responsible: optional(responsible, 'Who is responsible, such as the chamber or the development agent.'),
      dueAt: optional(instantSchema, 'By when, exclusive. Absent for the end of the plan.'),
      actionIds: described(
        Type.Array(
          {
            ...idSchema,
            pattern: `^(${actionKinds.map((kind) => actionKindTable[kind].prefix).join('|')})_[A-Za-z0-9_-]{1,70}$`,
            must: 'be the id of a joint action',
          },
          { maxItems: 20, uniqueItems: true, default: [] },
        ),
        'The joint actions that carry it out.',
      ),
    }),
  );

/**
 * Builds the fields of a plan. `responsible` is the schema for who carries out an activity. That text may name a
 * person, so it is plain in commands and encrypted in events.
 */
export const planFieldsWith = <Name extends TSchema>(responsible: Name) => ({
  vision: described(textSchema(2000), 'What the cluster wants to be.'),
  endsAt: described(instantSchema, 'By when its targets are to be reached, exclusive.'),
  objectives: described(
    Type.Array(nameSchema, { maxItems: 10, default: [] }),
    'What it wants to achieve on the way there.',
  ),
  activities: described(
    Type.Array(activity(responsible), { maxItems: 50, default: [] }),
    'Who does what, and by when.',
  ),
  targets: described(
    Type.Array(targetSchema, { maxItems: 30, default: [] }),
    'The figures by which everybody sees whether it succeeds.',
  ),
});

export const planFields = planFieldsWith(nameSchema);

export const ClusterPlanAdopted = defineEvent(
  'ClusterPlanAdopted',
  'A cluster’s plan was adopted. It replaces the previous version, which can still be read.',
  {
    clusterId: idSchema,
    version: positiveIntegerSchema,
    /** Targets begin with their figures at this time. */
    startsAt: instantSchema,
    ...planFieldsWith(personal(nameSchema, 'clusterId')),
  },
);

export const figureFields = {
  name: described(nameSchema, 'What was counted, by the name that the target has in the plan.'),
  value: described(quantityValueSchema, 'The measured number, in the unit of its target.'),
  countedAt: described(instantSchema, 'The time that it is about.'),
};

export const ClusterFigureReported = defineEvent(
  'ClusterFigureReported',
  'Somebody reported a figure that the log can’t know, such as jobs, with its source.',
  {
    clusterId: idSchema,
    figureId: idSchema,
    ...figureFields,
    method: personal(reasonSchema, 'clusterId'),
    evidence: evidenceAbout('clusterId'),
  },
);

export const ClusterFigureVoided = defineEvent('ClusterFigureVoided', 'A wrong figure was voided.', {
  clusterId: idSchema,
  figureId: idSchema,
  reason: personal(reasonSchema, 'clusterId'),
});

export const readinessFields = { activity: described(nameSchema, 'The activity, by its name in the plan.') };
const readiness = { clusterId: idSchema, enterpriseId: enterpriseIdSchema, ...readinessFields, consent: consentSchema };

export const ClusterReadinessStated = defineEvent(
  'ClusterReadinessStated',
  'A member said that it would take part in an activity of a cluster’s plan.',
  readiness,
);

export const ClusterReadinessWithdrawn = defineEvent(
  'ClusterReadinessWithdrawn',
  'A member no longer says that it would take part in an activity.',
  readiness,
);

export const ClusterReadinessLapsed = defineEvent(
  'ClusterReadinessLapsed',
  'A member that would have taken part in an activity left the association.',
  { clusterId: idSchema, enterpriseId: enterpriseIdSchema, ...readinessFields },
);

export const activityStatusSchema = enumSchema('ActivityStatus', 'What became of an activity of a cluster’s plan.', {
  OPEN: 'It is still to be done.',
  DONE: 'It was carried out.',
  DROPPED: 'It will not be carried out.',
});

export const ClusterActivityMarked = defineEvent(
  'ClusterActivityMarked',
  'An activity of a cluster’s plan was marked as done, dropped or open again.',
  { clusterId: idSchema, ...readinessFields, status: activityStatusSchema, happenedAt: instantSchema },
);
