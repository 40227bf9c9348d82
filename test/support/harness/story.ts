// A story is one test whose steps build on each other. Other tests need no earlier test.

const cleanUps: (() => unknown)[] = [];

afterEach(async () => {
  for (const cleanUp of cleanUps.splice(0).reverse()) await cleanUp();
});

/** Runs `cleanUp` when the present test ends, also if it fails. What was registered last runs first. */
export const afterTest = (cleanUp: () => unknown): void => void cleanUps.push(cleanUp);

/** Runs one step of a story. If it fails, the report begins with its title. */
export async function step(title: string, run: () => unknown): Promise<void> {
  try {
    await run();
  } catch (error) {
    if (error instanceof Error) error.stack = `In the step "${title}":\n\n${error.stack}`;
    throw error;
  }
}
