import 'reflect-metadata';
import { RegisterDemand } from '@jointly/domain';
import { mutation } from './mutation';

it('A mutation’s resolver class and its stack traces carry the name of its command', async () => {
  const RegisterDemandMutation = mutation(RegisterDemand);
  const steps = async () => {
    await Promise.resolve();
    throw new Error('broken');
  };
  const resolver = new RegisterDemandMutation({ run: steps }) as Record<string, (input: object) => Promise<unknown>>;
  const broken = resolver['registerDemand']!({});
  await expect(broken).rejects.toMatchObject({ stack: expect.stringContaining('.registerDemand (') });
  expect(RegisterDemandMutation.name).toBe('RegisterDemand');
});
