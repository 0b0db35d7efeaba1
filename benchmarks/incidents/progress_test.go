package main

import (
	"errors"
	"testing"
	"time"
)

// Each character of a history is one second: + is a success, x an error, and . silence. The incident lasts 10 s, and
// the progress timeout is 3 s.
func TestJudgeClassifiesHistories(t *testing.T) {
	for _, c := range []struct {
		name, history, layout string
		faulty, stopped       bool
		want                  string
	}{
		{"failover", "xx+++++++++++++", layoutAll, true, false, ""},
		{"silence", "+.....+++++++++", layoutAll, true, true, "hang"},
		{"silence at the end", "++++++++++.....", layoutAll, true, false, "hang"},
		{"only errors", "+xxxxx+++++++++", layoutBalancer, true, false, "stall"},
		{"lasting errors", "+x+x+x+x+x+++++", layoutAll, true, false, "errors"},
		{"sick member reports errors", "xxxxxxxxxx+++++", layoutSick, true, false, ""},
		{"sick member is silent", "..........+++++", layoutSick, true, false, "hang"},
		{"stopped member is silent", "..........+++++", layoutSick, true, true, ""},
		{"no recovery", "xxxxxxxxxxxxxxx", layoutSick, true, true, "stall"},
		{"errors without a fault", "xxxxxxxxxx+++++", layoutSick, false, false, "stall"},
	} {
		at := func(second int) time.Time { return time.Unix(int64(second), 0) }
		p := &progress{layout: c.layout}
		for i, symbol := range c.history {
			if symbol != '.' {
				p.events = append(p.events, event{at(i).Add(time.Millisecond), map[rune]error{'x': errors.New("x")}[symbol]})
			}
		}
		times := timeline{
			start: at(0), repaired: at(10), healed: at(10), end: at(len(c.history)),
			timeout: 3 * time.Second, faulty: c.faulty, stopped: c.stopped,
		}
		got := ""
		for _, f := range p.judge(times).Findings {
			got += f.Kind
		}
		if got != c.want {
			t.Errorf("%s: got %q, want %q", c.name, got, c.want)
		}
	}
}
