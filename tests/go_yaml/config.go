// Tempo's own reading of a tempo.yaml, rebuilt around go-yaml v2: the structs are made from the
// recorded fields. Types that read themselves are left to the tests of our own: no text sets them.
package main

import (
	"encoding/json"
	"fmt"
	"math/rand"
	"path/filepath"
	"reflect"
	"sort"
	"strings"

	"github.com/prometheus/common/model"
	yaml2 "go.yaml.in/yaml/v2"
)

type configField struct {
	Path      string
	Type      string
	Kind      string
	OwnReader bool `json:"own_reader"`
}

// configNode is a field with the fields below it, in one version or in all.
type configNode struct {
	field configField
	below map[string]*configNode
}

func (n *configNode) add(field configField) {
	for _, name := range strings.Split(strings.NewReplacer("[]", "", "{}", "").Replace(field.Path), ".") {
		next := n.below[name]
		if next == nil {
			next = &configNode{below: map[string]*configNode{}}
			n.below[name] = next
		}
		n = next
	}
	n.field = field
}

func (n *configNode) names() []string {
	var names []string
	for name := range n.below {
		names = append(names, name)
	}
	sort.Strings(names)
	return names
}

// configs answers for each version.
type configs struct {
	*configTexts
	tempos []configTempo
}

type configTempo struct {
	version      string
	file         reflect.Type
	scoped, flat reflect.Type // the block of overrides
	limits       reflect.Type // in it, in the scoped form
}

// What a decoder of a block cannot see: which version decodes.
var deciding configTempo

type overridesBlock struct{}

func (overridesBlock) UnmarshalYAML(unmarshal func(any) error) error {
	if err := unmarshal(reflect.New(deciding.scoped).Interface()); err == nil {
		return nil
	}
	return unmarshal(reflect.New(deciding.flat).Interface())
}

type limitsBlock struct{}

func (limitsBlock) UnmarshalYAML(unmarshal func(any) error) error {
	limits := reflect.New(deciding.limits)
	if err := unmarshal(limits.Interface()); err != nil {
		return err
	}
	for i := range limits.Elem().NumField() {
		isInline := deciding.limits.Field(i).Tag.Get("yaml") == ",inline"
		if isInline && limits.Elem().Field(i).Len() > 0 {
			return fmt.Errorf("unknown extension")
		}
	}
	return nil
}

// A type that reads itself, as far as null passes it by.
type ownType string

func (*ownType) UnmarshalYAML(unmarshal func(any) error) error {
	return unmarshal(new(any))
}

var configTypes = map[string]reflect.Type{
	"backend.DedicatedColumnOptions":    reflect.TypeOf([]string{}),
	"map[string][]int32":                reflect.TypeOf(map[string][]int32{}),
	"[]cache.Role":                      reflect.TypeOf([]string{}),
	"flagext.StringSlice":               reflect.TypeOf([]string{}),
	"map[spanmetrics.Subprocessor]bool": reflect.TypeOf(ownType("")),
	"config.ProxyHeader":                reflect.TypeOf(map[string][]secret{}),
	"model.LabelNames":                  reflect.TypeOf(ownType("")),
	"model.Duration":                    reflect.TypeOf(model.Duration(0)),
	"time.Time":                         reflect.TypeOf(ownType("")),
}

var configKinds = map[string]reflect.Type{
	"bool": reflect.TypeOf(false), "int": reflect.TypeOf(0), "int64": reflect.TypeOf(int64(0)),
	"uint": reflect.TypeOf(uint(0)), "uint8": reflect.TypeOf(uint8(0)), "uint16": reflect.TypeOf(uint16(0)),
	"uint32": reflect.TypeOf(uint32(0)), "uint64": reflect.TypeOf(uint64(0)), "float64": reflect.TypeOf(0.0),
	"string": reflect.TypeOf(""), "interface": reflect.TypeOf((*any)(nil)).Elem(), "func": reflect.TypeOf(ownType("")),
}

func configLeaf(field configField) reflect.Type {
	name := strings.TrimPrefix(field.Type, "*")
	if leaf, known := configTypes[name]; known {
		return leaf
	}
	if field.OwnReader {
		return reflect.TypeOf(ownType(""))
	}
	if leaf, known := leafTypes[name]; known && name != "bool" {
		return leaf
	}
	if leaf, known := configKinds[field.Kind]; known {
		return leaf
	}
	return nil
}

func configType(n *configNode) reflect.Type {
	switch {
	case n.field.Path == "overrides":
		return reflect.TypeOf(overridesBlock{})
	case n.field.Path == "overrides.defaults" && n.field.OwnReader:
		return reflect.TypeOf(limitsBlock{})
	case n.field.OwnReader && n.field.Kind != "block":
		return configLeaf(n.field)
	}
	if leaf := configLeaf(n.field); leaf != nil && len(n.below) == 0 {
		return pointed(n.field, leaf)
	}
	block := configStruct(n)
	if n.field.Kind == "slice" {
		return reflect.SliceOf(block)
	}
	return pointed(n.field, block)
}

func pointed(field configField, t reflect.Type) reflect.Type {
	if strings.HasPrefix(field.Type, "*") {
		return reflect.PointerTo(t)
	}
	return t
}

func configStruct(n *configNode) reflect.Type {
	var members []reflect.StructField
	for i, name := range n.names() {
		tag, below := name, n.below[name]
		var of reflect.Type
		if name == "<inline map>" {
			tag, of = ",inline", reflect.TypeOf(map[string]any{})
		} else {
			of = configType(below)
		}
		members = append(members, reflect.StructField{
			Name: fmt.Sprintf("F%d", i), Type: of, Tag: reflect.StructTag(fmt.Sprintf("yaml:%q", tag)),
		})
	}
	return reflect.StructOf(members)
}

func newConfigTempo(version string, fields []configField, legacy []field) configTempo {
	root := &configNode{below: map[string]*configNode{}}
	for _, field := range fields {
		root.add(field)
	}
	flat := &configNode{below: map[string]*configNode{}}
	for _, field := range legacy {
		if !strings.HasPrefix(field.Path, "<") {
			flat.add(configField{Path: field.Path, Type: field.Type, Kind: kindOf(field.Type)})
		}
	}
	overrides := root.below["overrides"]
	for _, name := range []string{"enable_legacy_overrides", "per_tenant_override_config", "per_tenant_override_period",
		"user_configurable_overrides"} {
		if shared := overrides.below[name]; shared != nil {
			flat.below[name] = shared
		}
	}
	return configTempo{version, configStruct(root), configStruct(overrides), configStruct(flat),
		configStruct(overrides.below["defaults"])}
}

func kindOf(goType string) string {
	if strings.HasPrefix(goType, "[]") || goType == "backend.DedicatedColumns" {
		return "slice"
	}
	if _, simple := configKinds[goType]; simple {
		return goType
	}
	return "string"
}

func newConfigs(folder string, seed int64) (*configs, error) {
	fields := map[string][]configField{}
	err := readLines(filepath.Join(folder, "config_fields.json.gz"), func(line []byte) error {
		return json.Unmarshal(line, &fields)
	})
	if err != nil {
		return nil, err
	}
	legacy := map[string]formats{}
	err = readLines(filepath.Join(folder, "fields.json.gz"), func(line []byte) error { return json.Unmarshal(line, &legacy) })
	if err != nil {
		return nil, err
	}
	all := &configs{configTexts: newConfigTexts(seed)}
	for _, version := range recentVersions(legacy) {
		all.tempos = append(all.tempos, newConfigTempo(version, fields[version], legacy[version].Legacy))
		for _, field := range fields[version] {
			all.fields.add(field)
		}
	}
	return all, nil
}

func (c *configs) of(text []byte) string {
	return verdicts(c.tempos, text)
}

func (c *configs) agrees(ours, theirs string) bool {
	return (&tempos{}).agrees(ours, theirs)
}

func (t configTempo) load(text []byte) (err error) {
	defer func() {
		if fault := recover(); fault != nil {
			err = fmt.Errorf("panic: %v", fault)
		}
	}()
	deciding = t
	var root any
	if err := yaml2.Unmarshal(text, &root); err == nil && root == nil && hasDocument(text) {
		return fmt.Errorf("panic: the root is null")
	}
	file := reflect.New(t.file)
	block := t.searchedBlock(file.Elem())
	block.Set(reflect.New(block.Type().Elem()))
	if err := yaml2.UnmarshalStrict(text, file.Interface()); err != nil {
		return err
	}
	if t.searchedBlock(file.Elem()).IsNil() {
		return fmt.Errorf("panic: storage.trace.block is nil")
	}
	return nil
}

// searchedBlock is storage.trace.block, which Tempo looks into once it has decoded the file.
func (t configTempo) searchedBlock(block reflect.Value) reflect.Value {
	for _, name := range []string{"storage", "trace", "block"} {
		for i := range block.NumField() {
			if block.Type().Field(i).Tag.Get("yaml") == name {
				block = block.Field(i)
				break
			}
		}
	}
	return block
}

func hasDocument(text []byte) bool {
	return yaml2.NewDecoder(strings.NewReader(string(text))).Decode(new(any)) == nil
}

// configTexts makes tempo.yaml files: fields of any version with plausible and odd values, merged,
// aliased and repeated, and mutations of such texts.
type configTexts struct {
	*generator
	fields  *configNode
	anchors int
}

func newConfigTexts(seed int64) *configTexts {
	random := rand.New(rand.NewSource(seed))
	return &configTexts{&generator{random, nil}, &configNode{below: map[string]*configNode{}}, 0}
}

func (c *configTexts) next() []byte {
	for {
		c.anchors = 0
		text := c.block(c.fields, 0)
		if c.random.Intn(3) == 0 {
			text = c.mutate(text)
		}
		if !emptyRoot.MatchString(text) && !c.isEnterprise(text) {
			return []byte(text)
		}
	}
}

// Keys of enterprise builds are not judged.
func (c *configTexts) isEnterprise(text string) bool {
	for _, word := range []string{"license", "gateway", "admin_", "auth:", "federation"} {
		if strings.Contains(text, word) {
			return true
		}
	}
	return false
}

func (c *configTexts) isOpen(n *configNode) bool {
	name := strings.TrimPrefix(n.field.Type, "*")
	own := n.field.OwnReader || configTypes[name] == reflect.TypeOf(ownType(""))
	isOverrides := n.field.Path == "overrides" || n.field.Path == "overrides.defaults"
	onlySetsDefaults := name == "memcached.Config"
	return (!own || isOverrides || onlySetsDefaults) && !strings.Contains(n.field.Path, "remote_write")
}

// block writes some fields of a block, at this indentation.
func (c *configTexts) block(n *configNode, indent int) string {
	var out strings.Builder
	names := n.names()
	pad := strings.Repeat(" ", indent)
	for count := 1 + c.random.Intn(4); count > 0; count-- {
		name := names[c.random.Intn(len(names))]
		below := n.below[name]
		if !c.isOpen(below) || strings.HasPrefix(name, "<") {
			continue
		}
		if c.random.Intn(60) == 0 {
			name = c.key(name)
		}
		out.WriteString(pad + name + ":" + c.valueOf(below, indent) + "\n")
		if c.random.Intn(25) == 0 {
			out.WriteString(pad + "<<: " + c.merged(n) + "\n")
		}
	}
	if out.Len() == 0 && indent > 0 {
		return pad + "{}\n"
	}
	return out.String()
}

func (c *configTexts) key(name string) string {
	forms := []string{"%q", "'%s'", "!!str %s", "? %s\n", "&k %s", "%s_", "!!int %s", "! %s"}
	form := forms[c.random.Intn(len(forms))]
	if strings.HasPrefix(form, "?") {
		return name
	}
	return fmt.Sprintf(form, name)
}

func (c *configTexts) merged(n *configNode) string {
	flow := func() string { return c.flow(n) }
	switch c.random.Intn(6) {
	case 0:
		return "[" + flow() + ", " + flow() + "]"
	case 1:
		return c.alias()
	case 2:
		return []string{"~", "[]", "5", "[a]", "{}"}[c.random.Intn(5)]
	default:
		return flow()
	}
}

func (c *configTexts) flow(n *configNode) string {
	var parts []string
	names := n.names()
	for count := c.random.Intn(3); count >= 0; count-- {
		name := names[c.random.Intn(len(names))]
		below := n.below[name]
		if !c.isOpen(below) || strings.HasPrefix(name, "<") {
			continue
		}
		value := c.scalar(below)
		if len(below.below) > 0 && c.random.Intn(8) > 0 {
			value = c.flow(below)
			if below.field.Kind == "slice" {
				value = "[" + value + "]"
			}
		}
		parts = append(parts, name+": "+value)
	}
	return "{" + strings.Join(parts, ", ") + "}"
}

func (c *configTexts) alias() string {
	if c.anchors == 0 {
		return "{}"
	}
	return fmt.Sprintf("*a%d", 1+c.random.Intn(c.anchors))
}

func (c *configTexts) anchored(value string) string {
	if c.random.Intn(12) > 0 {
		return value
	}
	c.anchors++
	return fmt.Sprintf(" &a%d", c.anchors) + value
}

func (c *configTexts) valueOf(n *configNode, indent int) string {
	if c.random.Intn(20) == 0 {
		return " " + c.alias()
	}
	if len(n.below) == 0 || c.random.Intn(25) == 0 {
		return c.anchored(" " + c.scalar(n))
	}
	if n.field.Kind == "slice" {
		item := strings.TrimPrefix(c.block(n, indent+2), strings.Repeat(" ", indent+2))
		return c.anchored("\n" + strings.Repeat(" ", indent) + "- " + item)
	}
	if c.random.Intn(4) == 0 {
		return c.anchored(" " + c.flow(n))
	}
	return c.anchored("\n" + strings.TrimSuffix(c.block(n, indent+2), "\n"))
}

var configScalars = []string{
	"0", "1", "-1", "255", "256", "65536", "4294967296", "-9223372036854775809", "99999999999999999999", "1.5", "1e3", "-0.0", ".5",
	".inf", "-.inf", ".nan", "0x1F", "0o17", "017", "0b101", "-0b1", "1_000", "1:30", "true", "yes", "off", "n", "Y", "'true'", "\"1\"",
	"~", "null", "Null", "''", "'~'", "'null'", "\"\"", "text", "10s", "1h30m", "1d", "5 s", "'5s'", "2001-01-01", "2001-01-01T00:00:00Z",
	"[]", "{}", "[a]", "[1, ~]", "{a: b}", "{1: 2, 1: 3}", "{a: 1, a: 2}", "{1: a, '1': b}", "[[a]]", "{a: {b: {c: [1]}}}", "!!str 5",
	"!!int '5'", "!!int x", "!!float 5", "!!float x", "!!bool yes", "!!null ''", "!!null x", "!!binary aGk=", "!!binary '%'", "!!timestamp x",
	"!local x", "! 5", "!!str ~", "!!map {}", "!!seq []", "|\n    a", ">-\n    a\n    b", "\"a\\tb\"", "{[a]: b}", "{~: a, ~: b}", "{<<: {a: b}, a: c}",
	"{<<: 5}", "{.nan: a, .nan: b}", "{true: a, yes: b}", "{a: !!int b}",
}

var plausible = map[string][]string{
	"bool": {"true", "false"}, "string": {"abc", "/var/tempo", "5"}, "int": {"1", "100"}, "int64": {"5s", "1", "1m"},
	"uint": {"1"}, "uint8": {"1"}, "uint32": {"7"}, "uint64": {"7"}, "float64": {"0.5", "1"}, "slice": {"[a, b]", "[]", "[1]"},
	"map": {"{a: b}", "{}", "{a: true}"}, "block": {"{}"}, "interface": {"1", "{a: [b]}"},
}

func (c *configTexts) scalar(n *configNode) string {
	if choices := plausible[n.field.Kind]; choices != nil && c.random.Intn(3) > 0 {
		return choices[c.random.Intn(len(choices))]
	}
	return configScalars[c.random.Intn(len(configScalars))]
}
