// The API types of participation, savings and reliability.
import { Type } from '@sinclair/typebox';
import {
  memberParticipationShape,
  participationShape,
  ratioShape,
  reliabilityShape,
  savingsShape,
} from '@jointly/indicators';
import { instantSchema, described } from '@jointly/kernel';
import { defineDocument } from '@jointly/read-models';
import { objectType } from '../../core/graphql/output';

export const Participation = objectType(participationShape);
export const MemberParticipation = objectType(memberParticipationShape);
export const Savings = objectType(savingsShape);
export const Reliability = objectType(reliabilityShape);
export const Ratio = objectType(ratioShape);

export const MonthFigures = objectType(
  defineDocument(
    'MonthFigures',
    'The figures at the end of a month, by everything that had been recorded until then.',
    {
      asOf: described(instantSchema, 'The month’s end, or that of the period within it.'),
      participation: described(participationShape, 'Who had taken part, and how far.'),
      // One entry for each basis, class and currency.
      savings: described(Type.Array(savingsShape), 'What had been saved, by basis.'),
    },
  ),
);
