// The chart library is large, so it is installed with the peers rather than with every `npm ci`.

export { init } from "echarts";
