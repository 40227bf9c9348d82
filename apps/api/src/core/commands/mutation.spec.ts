import 'reflect-metadata';
import { RegisterDemand } from '@jointly/domain';
import { mutation } from './mutation';

it('A mutation’s resolver class and its stack traces carry the name of its command', async () => {
  const RegisterDemandMutation = mutation(RegisterDemand);
  const run = () => {
    throw new Error('broken');
  };
  const resolver = new RegisterDemandMutation({}, {}, { run });
  const broken = resolver.registerDemand({}, {}, {});
  await expect(broken).rejects.toMatchObject({
    message: 'broken',
    stack: expect.stringContaining('.registerDemand ('),
  });
  expect(RegisterDemandMutation.name).toBe('RegisterDemand');
});
