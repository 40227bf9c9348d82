import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { once } from 'node:events';
import { browser, describeInBrowser } from '../console/browser/browser';
import { newPhone } from '../console/browser/chromium';
import { afterTest } from '../support/harness/story';
import { faultsOf } from './every-page';
import { layoutFaultsOf } from '../console/browser/faults';

describeInBrowser('The layout check for pages', () => {
  it('finds a page that is too wide, and text on top of other text', async () => {
    const page = await newPhone(await browser());
    await page.setContent('<p>Abebe Oil</p><p style="margin-top:-2em">1,450.00</p><p style="width:400px">Total</p>');
    expect(await layoutFaultsOf(page, 360)).toEqual(['the page is 408 px wide', '"Abebe Oil" overlaps "1,450.00"']);
  });

  it('finds the faults of each page when several are shown one after another in the same window', async () => {
    const page = await newPhone(await browser());
    const pageWith = (body: string) => `<html lang="en"><title>Money</title><main><h1>Money</h1>${body}</main>`;
    await page.route('**', (route) => route.fulfill({ body: pageWith(''), contentType: 'text/html' }));
    await page.goto('http://127.0.0.1/');
    const faultsWith = (body: string) => faultsOf(page, { place: '/money', html: pageWith(body) });
    const pale = '<p style="color:#eee">Total</p>';
    expect(await faultsWith('<input>')).toContain('/money at 360 px: label <input>');
    expect(await faultsWith(pale)).toContain(`/money at 1280 px: color-contrast ${pale}`);
    expect(await faultsWith('<p>Total</p>')).toEqual([]);
  });
});

describeInBrowser('A click in a test', () => {
  it('waits for the end of a page that arrives in parts, so that nothing measures half of it', async () => {
    const server = createServer((request, response) => {
      response.writeHead(200, { 'content-type': 'text/html; charset=utf-8' });
      if (request.url !== '/list') return response.end('<a href="/list">Members</a>');
      response.write('<p>A member</p>'.repeat(200));
      return setTimeout(() => response.end('<p>The last member</p>'), 1000);
    });
    await once(server.listen(0, '127.0.0.1'), 'listening');
    afterTest(() => void server.close());
    const page = await newPhone(await browser());
    await page.goto(`http://127.0.0.1:${(server.address() as AddressInfo).port}/`);
    await page.getByRole('link').click();
    expect(await page.content()).toContain('The last member');
  });
});
