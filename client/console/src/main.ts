// Starts the console.
import 'element-plus/dist/index.css';
import './frame/style.css';
import { createApp } from 'vue';
import ConsoleApp from './ConsoleApp.vue';
import { followLedger } from './frame/pulse';

followLedger();
createApp(ConsoleApp).mount('#app');
