// `tsc --checkJs --strict` on all JavaScript source and type declarations, except tests and the exempt files.
//
// It calls the compiler's API because the command line also reports errors in an exempt file that a new file imports.

import { fileURLToPath } from 'node:url';
import { API, formatDiagnostics } from 'typescript/sync';
import { exemptFiles, ignoredFolders } from '../../../eslint.config.js';

const root = fileURLToPath(new URL('../../../', import.meta.url));

const config = {
  compilerOptions: { allowJs: true, checkJs: true, strict: true, noEmit: true, target: 'esnext', module: 'nodenext', types: ['node', 'vite/client'] },
  // TypeScript's wildcards skip names that begin with a dot, such as .ci and .github.
  include: ['**/*', '**/.*', '**/.*/**/*'],
  exclude: ['.git', '**/node_modules', '**/tests', ...ignoredFolders, ...exemptFiles],
};

const api = new API({ cwd: root });
const { fileNames, options, errors } = api.parseJsonConfigFileContent(config, { configDirectory: root });
const program = api.createProgram(fileNames, options);
const diagnostics = [
  ...errors,
  ...program.getProgramDiagnostics(),
  ...program.getGlobalDiagnostics(),
  ...fileNames.flatMap((name) => [...program.getSyntacticDiagnostics(name), ...program.getSemanticDiagnostics(name)]),
];

process.stdout.write(formatDiagnostics(diagnostics, api));
console.log(`Type-checked ${fileNames.length} files: ${diagnostics.length} errors`);
process.exitCode = diagnostics.length === 0 ? 0 : 1;
api.close();
