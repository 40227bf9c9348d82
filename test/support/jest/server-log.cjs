/** What servers have logged since the test file began or a test last failed. */
let lines = [];

/** Servers in the process of a test write here, and so does the standard error of the programs that a test starts. */
const serverLog = {
  write(line) {
    lines.push(String(line));
    if (lines.length > 50) lines.shift();
  },
};

/** Returns the last lines, and forgets them. */
function takeLog() {
  const text = lines.join('');
  lines = [];
  return text;
}

module.exports = { serverLog, takeLog };
