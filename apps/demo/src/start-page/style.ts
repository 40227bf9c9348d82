/** The start page has the console's colours. */
export const style = `
body { margin: 0; background: #f5f7f6; color: #12312b; font: 1rem/1.45 system-ui, sans-serif }
main { max-width: 62rem; margin: auto; padding: 1rem 1rem 3rem }
h2 { margin-top: 2.5rem; font-size: 1.125rem }
a { color: #0f6551; font-weight: 600 }
small { display: block; margin-bottom: .375rem; color: #52665f }
ul { display: grid; grid-template-columns: repeat(auto-fill, minmax(17rem, 1fr)); gap: .75rem; padding: 0; list-style: none }
.cards li { position: relative; padding: 1rem; border: 1px solid #c9d3ce; border-radius: .75rem; background: #fff }
.cards li:hover { border-color: #0f6551 }
.cards a::after { content: ''; position: absolute; inset: 0 }
pre { padding: .75rem; border-radius: .5rem; background: #e0e7e3; white-space: pre-wrap; word-break: break-word; -webkit-user-select: all; user-select: all }
summary { padding: .375rem 0; cursor: pointer }
`;
