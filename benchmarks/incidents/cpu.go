package main

import (
	"fmt"
	"os"
)

// A cpuMeter has the clock ticks of all processors of the machine at its start.
type cpuMeter struct{ busy, total int64 }

func startCPUMeter() cpuMeter {
	text, _ := os.ReadFile("/proc/stat")
	var user, nice, system, idle, ioWait, irq, softIRQ, steal int64
	_, _ = fmt.Sscanf(string(text), "cpu %d %d %d %d %d %d %d %d",
		&user, &nice, &system, &idle, &ioWait, &irq, &softIRQ, &steal)
	busy := user + nice + system + irq + softIRQ + steal
	return cpuMeter{busy, busy + idle + ioWait}
}

// percent returns the machine's utilization since the start.
func (m cpuMeter) percent() int {
	now := startCPUMeter()
	return int(100 * (now.busy - m.busy) / max(1, now.total-m.total))
}
