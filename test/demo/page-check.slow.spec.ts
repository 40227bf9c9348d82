import { browser, describeInBrowser } from '../console/browser/browser';
import { newPhone } from '../console/browser/chromium';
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
