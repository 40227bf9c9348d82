// Counts what a job asks of people, from what their browsers really send.
import type { Page } from 'playwright-core';

/** All members count as this one person, and their own answers are no forms. */
const members = 'members';

/** Runs in the browser. A button that only changes its form, such as "Add rows", submits nothing. */
function reportSubmissions(): void {
  const report = ({ target, submitter }: SubmitEvent) => {
    const isPost = (target as Element).getAttribute('method') === 'post';
    if (isPost && !submitter?.matches('[name=ask][formnovalidate]')) Reflect.get(window, 'noteSubmission')();
  };
  addEventListener('submit', report, true);
}

export class Effort {
  private readonly senders: string[] = [];

  /** Counts this person's submissions from the next page on. Give every member's phone the name "members". */
  async watch(person: string, phone: Page): Promise<Page> {
    await phone.exposeFunction('noteSubmission', () => void this.senders.push(person));
    await phone.addInitScript(reportSubmissions);
    return phone;
  }

  /** For a phone whose scripts are off. Every POST counts. */
  watchWithoutScript(person: string, phone: Page): Page {
    return phone.on('request', (request) => {
      if (request.method() === 'POST') this.senders.push(person);
    });
  }

  /** Approvals, previews, confirming questions and refused forms all count. A hand-over is a change of who acts. */
  count() {
    return {
      forms: this.senders.filter((person) => person !== members).length,
      handOvers: this.senders.slice(1).filter((person, index) => person !== this.senders[index]).length,
    };
  }
}
