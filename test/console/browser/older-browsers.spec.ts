import { openWithScript } from './scripted-page';

const basket = `<form method="post">
  <button id="update" name="ask" value="update" formnovalidate></button>
  <p><input name="rice" value="2" data-now="update"><button id="more" name="ask" value="more" data-count="1"></button></p>
  <button id="preview" name="ask" value="preview"><b>Preview</b></button>
  <input name="note" value="soon">
  <button id="save"></button>
</form>`;

describe('In the oldest browsers', () => {
  it.each([
    ['"+" only asks for the price', '#more', 'ask=update&rice=3&note=soon'],
    ['"Preview" only asks for the preview', '#preview b', 'rice=2&ask=preview&note=soon'],
    ['"Save" saves', '#save', 'rice=2&note=soon'],
  ])('%s', async (_, button, fields) => {
    const page = openWithScript(basket);
    page.find(button).click();
    expect(await page.nextRequest()).toBe(fields);
  });

  it('a button outside its form is sent too', async () => {
    const page = openWithScript(
      '<button name="ask" value="price" form="order"></button><form id="order" method="post">',
    );
    page.find('button').click();
    expect(await page.nextRequest()).toBe('ask=price');
  });

  it('the browser sends the same button if the request fails', async () => {
    const page = openWithScript(basket, 'fetch = () => Promise.reject(new Error("No connection"))');
    page.find('#preview').click();
    expect(await page.nextBrowserPress()).toBe('preview');
  });

  it('pasted rows only update the form', async () => {
    const page = openWithScript(
      basket.replace('</form>', '<p class="shares"><input><textarea name="pasted"></textarea>'),
    );
    const paste = new page.window.Event('paste', { bubbles: true });
    page.find('.shares input').dispatchEvent(Object.assign(paste, { clipboardData: { getData: () => 'Ana\t2' } }));
    expect(await page.nextRequest()).toBe('ask=update&rice=2&note=soon&pasted=Ana%092');
  });

  it('a screen reader is told that a file is too large', () => {
    const page = openWithScript(
      '<form data-most-bytes="-1" data-too-large="Too large"><input type="file" name="file"><button>',
    );
    page.find('button').click();
    expect(page.find('[role=alert]').textContent).toBe('Too large');
  });

  it('a button says what the tick beside it will do', () => {
    const texts = '<span class="if-ticked" hidden>Propose</span><span class="if-unticked">Import</span>';
    const page = openWithScript(`<form><input type="checkbox" name="followUp"><button>${texts}</button>`);
    page.find('input').click();
    expect(page.find('span:not([hidden])').textContent).toBe('Propose');
  });
});

it.each(['CSS', 'DOMParser', 'SubmitEvent', 'navigator.sendBeacon'])(
  'A browser without %s gets the page without scripts',
  async (feature) => {
    const page = openWithScript(basket, `delete window.${feature}`);
    page.find('#more').click();
    expect((page.find('[name=rice]') as HTMLInputElement).value).toBe('2');
    expect(await page.nextBrowserPress()).toBe('unknown to scripts');
    expect(page.requests).toEqual([]);
  },
);
