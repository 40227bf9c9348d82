import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest } from '../../support/harness/story';
import { describeInBrowser, flawsOf, openPhoneLike } from '../browser/browser';
import { Effort } from '../browser/effort';
import { paper, signIn, type Page } from '../driver';
import type { HttpPage } from '../driver/http-page';
import { fill } from '../records/record-form';
import { foundWithTwoOfficers, read, submit } from './sugar';

const plainPhone = { javaScriptEnabled: false, viewport: { width: 360, height: 740 } };

describeInBrowser('A member asks who else needs sugar', () => {
  it('takes three forms and four hand-overs until members order with one tap', async () => {
    const server = await SpawnedServer.here();
    afterTest(() => server.discard());
    const village = await foundWithTwoOfficers(server, 'village', true);
    const { by, members } = village;
    await by.coordinator.doesApproved('changeRules', { membersMayStart: true });
    const pages = await signIn(server, village, [members[2]!.by, members[3]!.by, by.coordinator, by.treasurer]);
    const effort = new Effort();
    const watch = async (person: string, page: Page) =>
      effort.watchWithoutScript(person, await openPhoneLike(page as HttpPage, plainPhone));
    const author = await watch('author', pages[0]);
    const member = await watch('members', pages[1]);
    const coordinator = await watch('coordinator', pages[2]);
    const treasurer = await watch('treasurer', pages[3]);
    const home = `${server.url}/village`;

    await read(author, home);
    await author.getByRole('link', { name: 'Who else needs' }).click();
    await fill(author, { 'What?': 'Sugar', 'My quantity': '50', Unit: 'kg' });
    await submit(author, 'Ask');
    await read(member, home);
    await fill(member, { 'I need': '30' });
    await submit(member, 'Me too');

    await read(coordinator, home);
    await coordinator.getByRole('link', { name: 'Open this' }).click();
    await fill(coordinator, { 'Price per unit': '8', 'Tax on goods': '0', 'At least': '50', 'At most': '500' });
    await fill(coordinator, { 'Members’ max': '8.80' });
    await coordinator.getByLabel('Offer or price list').setInputFiles(paper);
    await submit(coordinator, 'Send for approval');
    const address = coordinator.url();
    expect(await read(member, home)).toMatch(/Sugar\s+The officers are preparing the terms/);
    await read(treasurer, address);
    await submit(treasurer, 'Approve');

    expect(await read(pages[0], home)).toMatch(/Order 50\skg, at most \D*440\.00/);
    expect(await flawsOf(pages[0])).toEqual([]);
    const invitation = await read(member, home);
    expect(invitation).toMatch(/at most 8\.80[^]*Order 30\skg, at most \D*264\.00/);
    expect(invitation.match(/Sugar( from)?/g)).toEqual(['Sugar', 'Sugar from']);
    await submit(member, 'Order 30');
    expect(await read(member, home)).toMatch(/Sugar\s+You ordered 30\skg/);
    expect(await read(member, address)).toMatch(/You ordered 30\skg[^]*You pay at most\s*264/);
    expect(effort.count()).toEqual({ forms: 3, handOvers: 4 });
  });
});
