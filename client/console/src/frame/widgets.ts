// The parts of Element Plus that the console uses. Its own index would make the build read every other part too.
export { ElButton } from 'element-plus/es/components/button/index';
export { ElConfigProvider } from 'element-plus/es/components/config-provider/index';
export { ElDialog } from 'element-plus/es/components/dialog/index';
export { ElInput } from 'element-plus/es/components/input/index';
export { ElMessage } from 'element-plus/es/components/message/index';
export { ElOption, ElSelect } from 'element-plus/es/components/select/index';
