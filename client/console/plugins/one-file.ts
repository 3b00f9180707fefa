// Packs verify.html into one file, with a policy that allows its own script and style and no connection.
import { createHash } from 'node:crypto';
import type { Plugin } from 'vite';

const sha256 = (content: string) => createHash('sha256').update(content).digest('base64');

function pack(html: string, code: string, style: string): string {
  const script = code.replace(/<(\/script|!--)/gi, '\\x3C$1');
  const policy =
    `default-src 'none'; base-uri 'none'; form-action 'none'; ` +
    `script-src 'sha256-${sha256(script)}'; style-src 'sha256-${sha256(style)}'`;
  const head = `<meta http-equiv="Content-Security-Policy" content="${policy}" /><style>${style}</style>`;
  return html
    .replace(/<script .*<\/script>|<link .*>/g, '')
    .replace('</head>', () => `${head}<script type="module">${script}</script></head>`);
}

export function oneFile(): Plugin {
  return {
    name: 'sanquan-one-file',
    generateBundle: {
      order: 'post',
      handler(_, bundle) {
        const take = (ending: string) => {
          const file = Object.values(bundle).find(({ fileName }) => fileName.endsWith(ending));
          if (!file) return this.error(`the build made no ${ending} file`);
          delete bundle[file.fileName];
          return file.type === 'chunk' ? file.code : Buffer.from(file.source).toString();
        };
        this.emitFile({
          type: 'asset',
          fileName: 'verify.html',
          source: pack(take('.html'), take('.js'), take('.css')),
        });
      },
    },
  };
}
