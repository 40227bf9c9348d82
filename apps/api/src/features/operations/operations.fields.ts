import { Type } from '@sinclair/typebox';
import { Health, type NamedHealth } from '@jointly/installation';
import { described, nullable } from '@jointly/kernel';
import { defineDocument } from '@jointly/read-models';
import { OperatorsGuard } from '../../core/auth/operators.guard';
import { defineField } from '../../core/fields/define-field';

const projectionShape = defineDocument('Projection', 'The health of a read model.', {
  name: described(Type.String(), 'What operators and logs call it, such as "accounts".'),
  state: described(
    Type.String(),
    'running, catching-up, retrying or stopped. A stopped read model shows its last good state.',
  ),
  lag: described(Type.Integer(), 'How many events it is behind the log.'),
  error: nullable(Type.String(), 'The error that stops it.'),
});

export const projections = defineField('Query', 'projections', {
  description: 'The health of the read models, for operators of the installation.',
  type: [projectionShape],
  guard: OperatorsGuard,
  inject: [Health],
  resolve: async (_args, _request, health): Promise<readonly NamedHealth[]> => (await health.report()).projections,
});
