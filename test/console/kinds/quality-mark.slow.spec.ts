import { proposals, verdict } from '../../support/harness/client';
import { step } from '../../support/harness/story';
import { foundOnSharedServer } from '../../support/scenes/shared-server';
import { choose, menuEntries, openTask, send, signIn } from '../driver';
import { mend, rowOf } from './mend';

test('Two officers and a member create a quality mark in the pages, and give, correct, renew and suspend its licence', async () => {
  let mark: string;
  const { server, village, home } = await foundOnSharedServer(1, ['coordinator', 'treasurer']);
  const { by, members } = village;
  const [coordinator, treasurer, member] = await signIn(server, village, [
    by.coordinator,
    by.treasurer,
    members[0]!.by,
  ]);

  const standing = async (): Promise<string> => {
    await member.goto(mark);
    return member.getByRole('row').filter({ hasText: 'Presser 0' }).first().innerText();
  };

  await step('is created, applied for and given', async () => {
    await coordinator.goto(`${home}/marks`);
    await coordinator.getByRole('link', { name: 'Create a quality mark' }).click();
    const criteria = { 'Name of the mark': 'Pure oil', Requirements: 'No additives.' };
    await send(coordinator, 'Create mark', criteria);
    mark = coordinator.url();
    await member.goto(mark);
    await send(member, 'Apply for these products', { 'Product 1': 'Niger seed oil' });
    await openTask(treasurer, 'Record a check of products');
    await treasurer.getByLabel('Result').selectOption({ label: 'Criteria not met' });
    await send(treasurer, 'Record check', { Findings: 'No additives.' });
    expect(await treasurer.getByRole('main').innerText()).toContain('No applications yet');
    const wrong = rowOf(treasurer, 'Checks', 'Presser 0');
    expect(await mend(treasurer, wrong, 'Correct', { Result: { label: 'Criteria met' } })).toEqual([]);
    await openTask(coordinator, 'Approve this decision on the quality mark?');
    expect(await coordinator.getByRole('main').innerText()).toMatch(/Decision\s+give the mark\s+Member\s+Presser 0/);
    await send(coordinator, 'Approve');
    expect(await standing()).toMatch(/Niger seed oil[^]*valid[^]*5 Jan 2027/);
  });

  await step('has a typo in a product, which two officers edit', async () => {
    await coordinator.goto(mark);
    const holder = rowOf(coordinator, 'Pure oil', 'Presser 0');
    expect(await mend(coordinator, holder, 'Edit the licence', { 'Product 1': 'Noug oil' })).toEqual([]);
    expect(await standing()).toContain('Niger seed oil');
    await treasurer.goto(mark);
    expect(await treasurer.getByRole('main').innerText()).toMatch(/Niger seed oil[^]*Noug oil/);
    await send(treasurer, 'Approve');
    expect(await standing()).toMatch(/Noug oil[^]*valid[^]*5 Jan 2027/);
  });

  await step('has a typo in its requirements, which two officers correct in the version of the licence', async () => {
    const versions = async () =>
      (await by.treasurer.ask(`{ qualityMark(id: "${mark.split('/').at(-1)}") { criteria { requirements } } }`))
        .qualityMark.criteria;
    await coordinator.goto(mark);
    await send(coordinator, 'Save the correction', { 'Corrected words': 'No additives at all.' });
    expect(await versions()).toEqual([{ requirements: 'No additives.' }]);
    await coordinator.goto(mark);
    await choose(coordinator, 'Change the requirements');
    const newVersion = coordinator.locator('form', { has: coordinator.locator('[name="years"]') });
    expect(await newVersion.locator('[name="requirements"]').inputValue()).toBe('No additives at all.');
    await treasurer.goto(mark);
    expect(await treasurer.getByRole('main').innerText()).toContain('No additives at all.');
    await send(treasurer, 'Approve');
    expect(await versions()).toEqual([{ requirements: 'No additives at all.' }]);
  });

  await step('was given for too long, and two officers move its last day', async () => {
    await coordinator.goto(mark);
    const holder = rowOf(coordinator, 'Pure oil', 'Presser 0');
    expect(await mend(coordinator, holder, 'Move date', { 'Valid until': '2026-06-30' })).toEqual([]);
    await treasurer.goto(mark);
    expect(await treasurer.getByRole('main').innerText()).toMatch(/5 January 2027[^]*30 June/);
    await send(treasurer, 'Approve');
    expect(await standing()).toMatch(/Noug oil[^]*valid[^]*30 Jun/);
  });

  await step('is renewed by another application, which the member can withdraw', async () => {
    await member.goto(mark);
    await send(member, 'Apply for these products', { 'Product 2': 'Soap' });
    expect(await standing()).toMatch(/valid\s*Applied/);
    expect(await menuEntries(member)).toContain('Edit the application');
    await send(member, 'Withdraw the application');
    expect(await standing()).not.toContain('Applied');
  });

  await step('is suspended after a check, once the member has answered', async () => {
    await treasurer.goto(mark);
    await treasurer.getByText('Record a check of products').click();
    await treasurer.getByLabel('What was checked').selectOption({ label: 'Products that have the mark' });
    await treasurer.getByLabel('Result').selectOption({ label: 'Criteria not met' });
    await send(treasurer, 'Record check', { Findings: 'Additives.' });
    await openTask(member, 'Answer the findings');
    await send(member, 'Send answer', { 'Answer the findings': 'One barrel only.' });
    await coordinator.goto(mark);
    await send(coordinator, 'Approve');
    expect(await standing()).toContain('suspended');
    await send(member, 'Give up the mark');
    expect(await standing()).toContain('given up');
  });

  await step('is replayed with the rows of its own page', async () => {
    await coordinator.goto(mark);
    const holder = coordinator.getByRole('row').filter({ hasText: 'given up' });
    const shown = await holder.first().innerText();
    await coordinator.goto(`${home}/audit/replay?of=${/mark_\w+/.exec(mark)?.[0]}`);
    expect(shown).toContain(await holder.last().innerText());
  });

  await step('gets other requirements, and a second mark is called off', async () => {
    await coordinator.goto(mark);
    await send(coordinator, 'Save requirements', { Requirements: 'Cold pressed.' });
    expect(await coordinator.getByRole('main').innerText()).toContain('Cold pressed.');
    await coordinator.goto(`${home}/marks/new`);
    await send(coordinator, 'Create mark', { 'Name of the mark': 'Fine soap', Requirements: 'No additives.' });
    await send(coordinator, 'Call off this mark', { Why: 'Not needed.' });
    await member.goto(`${home}/marks`);
    expect(await member.getByRole('main').innerText()).toMatch(/^(?![^]*Fine soap)[^]*Pure oil/);
  });
});

test('A licence that was given to the wrong member is withdrawn by two officers', async () => {
  const { server, village, home } = await foundOnSharedServer(1, ['coordinator', 'treasurer']);
  const { by, members } = village;
  const people = [by.coordinator, by.treasurer, ...members.map((member) => member.by)];
  const [coordinator, treasurer, member] = await signIn(server, village, people);
  if (!coordinator || !treasurer || !member) throw new Error('The village needs three people.');
  await coordinator.goto(`${home}/marks/new`);
  await send(coordinator, 'Create mark', { 'Name of the mark': 'Pure oil', Requirements: 'No additives.' });
  const mark = coordinator.url();
  await member.goto(mark);
  await send(member, 'Apply for these products', { 'Product 1': 'Niger seed oil' });
  await openTask(treasurer, 'Record a check of products');
  await send(treasurer, 'Record check', { Findings: 'No additives.' });
  await coordinator.goto(mark);
  await send(coordinator, 'Approve');

  await coordinator.goto(mark);
  const holder = rowOf(coordinator, 'Pure oil', 'Presser 0');
  const publicPage = await holder.getByRole('link', { name: 'Presser 0' }).getAttribute('href');
  expect(await mend(coordinator, holder, 'Withdraw the licence', { Why: 'Meant for Presser 1.' })).toEqual([]);
  await treasurer.goto(mark);
  const card = await treasurer.getByRole('main').innerText();
  expect(card).toMatch(/Withdraw a licence that was given by mistake[^]*Meant for Presser 1\./);
  expect(card).toMatch(/Withdraw a licence that was given by mistake[^]*View the document/);
  await send(treasurer, 'Approve');

  await coordinator.goto(mark);
  expect(await coordinator.getByRole('main').innerText()).toContain('No applications yet');
  await member.goto(`${server.url}${publicPage}`);
  expect(await member.locator('body').innerText()).toMatch(/^(?![^]*Presser 0)[^]*given by mistake/);
});

test('An inspector who acts for a member checks the products of other members', async () => {
  const { server, village, home } = await foundOnSharedServer(2, ['coordinator', 'treasurer']);
  const { by, members } = village;
  const [own, other] = members;
  if (!own || !other) throw new Error('The village needs two members.');
  const granted = await by.coordinator.does('grantRole', { personId: own.personId, role: 'INSPECTOR' }, proposals);
  await by.treasurer.does('decide', verdict(granted, 'FOR', undefined, own.login));
  const [coordinator, inspector, applicant] = await signIn(server, village, [by.coordinator, own.by, other.by]);
  await coordinator.goto(`${home}/marks/new`);
  await send(coordinator, 'Create mark', { 'Name of the mark': 'Pure oil', Requirements: 'No additives.' });
  await applicant.goto(coordinator.url());
  await send(applicant, 'Apply for these products', { 'Product 1': 'Niger seed oil' });

  await openTask(inspector, 'Record a check of products');
  await send(inspector, 'Record check', { Findings: 'No additives.' });

  const check = rowOf(inspector, 'Checks', 'Presser 1');
  expect(await check.innerText()).toContain('Criteria met');
  expect(await menuEntries(check)).toEqual(['Correct']);
});
