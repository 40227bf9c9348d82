import { freePort } from './free-port';

it('freePort() never returns the same port twice, even if nothing listens on it yet', async () => {
  // Without reservations, about ten of so many random ports would be the same.
  const ports: number[] = [];
  while (ports.length < 650) ports.push(await freePort());
  expect(new Set(ports).size).toBe(ports.length);
});
