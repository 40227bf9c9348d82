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
});
