package main

import (
	"bytes"
	"encoding/json"
	"fmt"
	"html"
	"log"
	"math"
	"os"
	"slices"
	"strings"
)

// A figure is one measurement of one server, after a number of short-lived keys.
type figure struct {
	Workload string  `json:"workload"`
	Server   string  `json:"server"`
	Keys     int     `json:"keys"`
	Name     string  `json:"name"`
	Unit     string  `json:"unit"`
	Value    float64 `json:"value"`
}

type agingReport struct {
	Arguments []string `json:"arguments"`
	Figures   []figure `json:"figures"`
	Failures  []string `json:"failures"`
	options   *agingOptions
}

func newAgingReport(a *agingOptions) *agingReport {
	return &agingReport{Arguments: os.Args[1:], Figures: []figure{}, Failures: []string{}, options: a}
}

// groupBy splits figures by a key. The groups are in the order of their first figures.
func groupBy[K comparable](figures []figure, key func(figure) K) (groups [][]figure) {
	places := map[K]int{}
	for _, f := range figures {
		if _, known := places[key(f)]; !known {
			places[key(f)], groups = len(groups), append(groups, nil)
		}
		groups[places[key(f)]] = append(groups[places[key(f)]], f)
	}
	return groups
}

func where(figures []figure, keep func(figure) bool) []figure {
	return slices.DeleteFunc(slices.Clone(figures), func(f figure) bool { return !keep(f) })
}

// rounded returns at least 3 significant digits, without an exponent.
func rounded(value float64) string {
	if value <= 0 {
		return "0"
	}
	return fmt.Sprintf("%.*f", max(0, 2-int(math.Floor(math.Log10(value)))), value)
}

func (r *agingReport) logProgress(workload, server string, age int) {
	var parts []string
	for _, f := range where(r.Figures, func(f figure) bool { return f.Workload == workload && f.Server == server && f.Keys == age }) {
		parts = append(parts, f.Name+" "+rounded(f.Value))
	}
	log.Printf("%s, %s, %d keys: %s", workload, server, age, strings.Join(parts, ", "))
}

// print writes a Markdown table. A ratio to the first server follows each figure of the others.
func (r *agingReport) print(workload string) {
	servers := r.options.servers
	fmt.Printf("\n| Workload %s | Keys |", workload)
	for _, s := range servers {
		fmt.Printf(" %s |", s.label)
	}
	fmt.Printf("\n|---|---:|%s\n", strings.Repeat("---:|", len(servers)))
	figures := where(r.Figures, func(f figure) bool { return f.Workload == workload })
	for _, named := range groupBy(figures, func(f figure) string { return f.Name }) {
		for _, row := range groupBy(named, func(f figure) int { return f.Keys }) {
			fmt.Printf("| %s, %s | %d |", row[0].Name, row[0].Unit, row[0].Keys)
			for i, s := range servers {
				for _, f := range where(row, func(f figure) bool { return f.Server == s.label }) {
					fmt.Print(" ", rounded(f.Value))
					if i > 0 && row[0].Server == servers[0].label && row[0].Value > 0 {
						fmt.Printf(" (%.2fx)", f.Value/row[0].Value)
					}
				}
				fmt.Print(" |")
			}
			fmt.Println()
		}
	}
}

// save writes the files. It runs after each measurement, so that an interrupted run keeps its figures.
func (r *agingReport) save() error {
	if file := r.options.jsonFile; file != "" {
		if err := writeJSON(file, r); err != nil {
			return err
		}
	}
	if file := r.options.svgFile; file != "" {
		return os.WriteFile(file, r.plot(), 0o644)
	}
	return nil
}

func writeJSON(file string, report any) error {
	text, err := json.MarshalIndent(report, "", " ")
	if err != nil {
		return err
	}
	return os.WriteFile(file, append(text, '\n'), 0o644)
}

const (
	panelColumns              = 4
	panelWidth, panelHeight   = 260, 170
	plotLeft, plotTop         = 50, 28
	plotWidth, plotHeight     = 190, 110
	legendHeight, legendWidth = 30, 130
)

// These colors by Okabe and Ito remain distinct for color-blind readers.
var serverColors = []string{"#0072b2", "#d55e00", "#009e73", "#cc79a7", "#e69f00", "#56b4e9", "#000000"}

// plot returns an SVG image with one panel for each workload and figure.
func (r *agingReport) plot() []byte {
	panels := groupBy(r.Figures, func(f figure) [2]string { return [2]string{f.Workload, f.Name} })
	var out bytes.Buffer
	fmt.Fprintf(&out, `<svg xmlns="http://www.w3.org/2000/svg" width="%d" height="%d" font-family="sans-serif" font-size="11">`+
		"\n"+`<rect width="100%%" height="100%%" fill="white"/>`+"\n",
		panelColumns*panelWidth, legendHeight+(len(panels)+panelColumns-1)/panelColumns*panelHeight)
	colors := map[string]string{}
	for i, s := range r.options.servers {
		colors[s.label] = serverColors[i%len(serverColors)]
		fmt.Fprintf(&out, `<text x="%d" y="18" fill="%s" font-weight="bold">● %s</text>`+"\n",
			plotLeft+i*legendWidth, colors[s.label], html.EscapeString(s.label))
	}
	for i, panel := range panels {
		fmt.Fprintf(&out, `<g transform="translate(%d %d)">`+"\n",
			i%panelColumns*panelWidth+plotLeft, legendHeight+i/panelColumns*panelHeight+plotTop)
		plotPanel(&out, panel, r.options.keys, colors)
		out.WriteString("</g>\n")
	}
	out.WriteString("</svg>\n")
	return out.Bytes()
}

// plotPanel uses a logarithmic axis, because the servers can differ by a factor of 1,000.
func plotPanel(out *bytes.Buffer, figures []figure, keys int, colors map[string]string) {
	exponent := func(f figure) float64 { return math.Log10(max(f.Value, 0.001)) }
	low, high := math.Inf(1), math.Inf(-1)
	for _, f := range figures {
		low, high = min(low, math.Floor(exponent(f))), max(high, math.Floor(exponent(f))+1)
	}
	y := func(exponent float64) float64 { return plotHeight * (high - exponent) / (high - low) }
	fmt.Fprintf(out, `<text y="-10" font-weight="bold">%s: %s, %s</text>`+"\n", figures[0].Workload, figures[0].Name, figures[0].Unit)
	for e := low; e <= high; e++ {
		fmt.Fprintf(out, `<path d="M0 %.1fh%d" stroke="#ddd"/><text x="-5" y="%.1f" text-anchor="end">%g</text>`+"\n",
			y(e), plotWidth, y(e)+4, math.Pow10(int(e)))
	}
	fmt.Fprintf(out, `<text y="%d">0</text><text x="%d" y="%[1]d" text-anchor="end">%[3]d keys</text>`+"\n", plotHeight+15, plotWidth, keys)
	for _, line := range groupBy(figures, func(f figure) string { return f.Server }) {
		var points []string
		for _, f := range line {
			x := float64(plotWidth*f.Keys) / float64(max(keys, 1))
			points = append(points, fmt.Sprintf("%.1f,%.1f", x, y(exponent(f))))
			fmt.Fprintf(out, `<circle cx="%.1f" cy="%.1f" r="2" fill="%s"/>`, x, y(exponent(f)), colors[f.Server])
		}
		fmt.Fprintf(out, `<polyline points="%s" fill="none" stroke="%s"/>`+"\n", strings.Join(points, " "), colors[line[0].Server])
	}
}
