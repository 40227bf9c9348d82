import { SpawnedServer } from '../journeys/spawned-server';
import { found, type Village } from '../journeys/village';
import { openTask, send, signIn, type Page } from './driver';

describe('A quality mark, in the pages of two officers and a member', () => {
  let server: SpawnedServer;
  let village: Village;
  let coordinator: Page;
  let treasurer: Page;
  let member: Page;
  let mark: string;

  beforeAll(async () => {
    server = await SpawnedServer.here();
    village = await found(server, 'village', 1, ['coordinator', 'treasurer']);
    const { by, members } = village;
    [coordinator, treasurer, member] = await signIn(server, village, [by.coordinator, by.treasurer, members[0]!.by]);
  });
  afterAll(() => server?.discard());

  const standing = async (): Promise<string> => {
    await member.goto(mark);
    return member.getByRole('listitem').filter({ hasText: 'Presser 0' }).innerText();
  };

  it('is created, applied for and given', async () => {
    await coordinator.goto(`${server.url}/village/marks`);
    const criteria = { 'Name of the mark': 'Pure oil', 'What products have to meet': 'No additives.' };
    await send(coordinator, 'Create it', criteria);
    await coordinator.getByRole('link', { name: 'Pure oil' }).click();
    mark = coordinator.url();
    await member.goto(mark);
    await send(member, 'Apply for these products', { '1.': 'Niger seed oil' });
    await openTask(treasurer, 'Record a check of products');
    await send(treasurer, 'Save', { 'What was found': 'No additives.' });
    await openTask(coordinator, 'Approve this decision on the quality mark?');
    await coordinator.getByText('Presser 0, give the mark').waitFor();
    await send(coordinator, 'Yes');
    expect(await standing()).toMatch(/Niger seed oil[^]*valid[^]*Until 5 January 2027/);
  });

  it('is renewed by another application, which the member can withdraw', async () => {
    await member.goto(mark);
    await send(member, 'Apply for these products', { '2.': 'Soap' });
    expect(await standing()).toContain('valid, applied for');
    await send(member, 'Withdraw the application');
    expect(await standing()).not.toContain('applied for');
  });

  it('is suspended after a check, once the member has answered', async () => {
    await treasurer.goto(mark);
    await treasurer.getByText('Record a check of products').click();
    await treasurer.getByLabel('What was checked').selectOption({ label: 'products that have the mark' });
    await treasurer.getByLabel('Result').selectOption({ label: 'they do not meet the criteria' });
    await send(treasurer, 'Save', { 'What was found': 'Additives.' });
    await openTask(member, 'Answer the findings');
    await send(member, 'Send the answer', { 'Answer the findings': 'One barrel only.' });
    await coordinator.goto(mark);
    await send(coordinator, 'Yes');
    expect(await standing()).toContain('suspended');
    await send(member, 'Give up the mark');
    expect(await standing()).toContain('given up');
  });
});
