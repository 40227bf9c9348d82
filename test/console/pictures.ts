import { enter } from './chromium';
import { atDemonstration } from './demonstration';

// `npm run pictures`: takes the pictures in the README of the demonstration's purchase underway, for a member and for the
// coordinator.

const wanted = [
  ['member who has not committed yet', 'purchase-phone', { width: 360, height: 780 }],
  ['coordinator', 'purchase-laptop', { width: 1_280, height: 780 }],
] as const;

void atDemonstration(async (browser, purchase, links) => {
  for (const [role, name, viewport] of wanted) {
    const page = await enter(browser, links[role]!, { viewport, deviceScaleFactor: 2 });
    await page.goto(purchase);
    await page.screenshot({ path: `docs/pictures/${name}.png` });
  }
});
