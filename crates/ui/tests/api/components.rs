//! The public API of `slotlab-ui` and its parts.

api! {
    slotlab_ui { mount }
    slotlab_ui::indent, slotlab_ui_panels::indent {
        enter, tab,
        Stroke struct { from, to, text, selected },
    }
    slotlab_ui::parts, slotlab_ui_kit::parts {
        Parts struct {
            outline, keymap, transport, top, stage, caption, steps, advice, telling, card, chapters,
            timeline, inspector, nodes, console, menu, shelf, partition, class, map, drill, offer,
            hand_in, desk, author, undo, term, deeds, notice, share, embed, pasted, opening, guest,
            rail, reel, moment, packets, traffic,
        } impl {
            new, renew,
        },
    }
    slotlab_ui::port {
        ArticlePort impl { say },
        Bell impl { hang(fn(_), fn(_)) },
    }
    slotlab_ui::rail, slotlab_ui_panels::rail {
        RailView,
        RailViewProps struct { open, rail, guest, lang, on_msg },
    }
    slotlab_ui::rail::_RailViewProps, slotlab_ui_panels::rail::_RailViewProps {
        guest, lang, on_msg, open, rail,
    }
    slotlab_ui::screen {
        Screen, ScreenRefs,
        ScreenProps struct { parts, acts, pieces, places, on_msg },
    }
    slotlab_ui::screen::_ScreenProps { parts }
    slotlab_ui::shared, slotlab_ui_kit::shared { Shared<()> impl { new, renew } }
    slotlab_ui::still, slotlab_ui_stage::still {
        SIZE,
        Gif impl { add, finish },
        PictureFormat enum { Svg, Png, Gif },
        Print impl { gif, stills, svg },
    }
    slotlab_ui_dialogs {}
    slotlab_ui_dialogs::author {
        AuthorDialog,
        AuthorDialogProps struct { author, lang, on_msg },
    }
    slotlab_ui_dialogs::author::_AuthorDialogProps { author, lang, on_msg }
    slotlab_ui_dialogs::desk {
        DeskDialog,
        DeskDialogProps struct { desk, lang, on_msg },
    }
    slotlab_ui_dialogs::desk::_DeskDialogProps { desk, lang, on_msg }
    slotlab_ui_dialogs::drill {
        DrillDialog,
        DrillDialogProps struct { drill, lang, on_msg },
    }
    slotlab_ui_dialogs::drill::_DrillDialogProps { drill, lang, on_msg }
    slotlab_ui_dialogs::exercise {
        HandInDialog, OfferDialog,
        HandInDialogProps struct { hand, lang, on_msg },
        OfferDialogProps struct { offer, lang, on_msg },
    }
    slotlab_ui_dialogs::exercise::_HandInDialogProps { hand, lang, on_msg }
    slotlab_ui_dialogs::exercise::_OfferDialogProps { lang, offer, on_msg }
    slotlab_ui_dialogs::help {
        Help,
        HelpProps struct { lang, deeds, on_msg },
    }
    slotlab_ui_dialogs::help::_HelpProps { deeds, lang, on_msg }
    slotlab_ui_dialogs::ledger {
        Ledger,
        LedgerProps struct { lang, filter, on_msg },
    }
    slotlab_ui_dialogs::ledger::_LedgerProps { filter, lang, on_msg }
    slotlab_ui_dialogs::legend {
        Legend,
        LegendProps struct { lang },
    }
    slotlab_ui_dialogs::legend::_LegendProps { lang }
    slotlab_ui_dialogs::map {
        MapView,
        MapViewProps struct { map, lang, on_msg },
    }
    slotlab_ui_dialogs::map::_MapViewProps { lang, map, on_msg }
    slotlab_ui_dialogs::opening {
        OpeningDialog,
        OpeningDialogProps struct { opening, lang, on_msg },
    }
    slotlab_ui_dialogs::opening::_OpeningDialogProps { lang, on_msg, opening }
    slotlab_ui_dialogs::packed {
        Packed,
        PackedProps struct { title, run, lang },
    }
    slotlab_ui_dialogs::packed::_PackedProps { lang, run, title }
    slotlab_ui_dialogs::paste {
        PasteDialog,
        PasteDialogProps struct { paste, lang, on_msg },
    }
    slotlab_ui_dialogs::paste::_PasteDialogProps { lang, on_msg, paste }
    slotlab_ui_dialogs::share {
        ShareDialog, select,
        ShareDialogProps struct { share, lang, on_msg },
    }
    slotlab_ui_dialogs::share::_ShareDialogProps { lang, on_msg, share }
    slotlab_ui_kit {}
    slotlab_ui_kit::browser {
        dress, elsewhere, focus, focus_node, focus_on, go_to, has_a_desk, is_bare_click,
        is_bystander, is_hidden, is_input, is_on, is_touch, is_typing, is_writing, kept, lead_to,
        leave_field, node_in_focus, on_button, open_window, page, point_on, prefers, set_height,
        sizes, store, to_top, type_text, wall,
    }
    slotlab_ui_kit::carry {
        SINGLE, address, asked, copy, copy_text, fetch_lessons, hand_over, lab, link, pasted, save,
        save_bytes, save_lab, save_picture, save_scorm, take, take_dropped, visit,
    }
    slotlab_ui_kit::choose {
        ChooseFiles,
        ChooseFilesProps struct { label, accept, multiple, folder, class, says, on_msg },
    }
    slotlab_ui_kit::choose::_ChooseFilesProps { label, on_msg }
    slotlab_ui_kit::deeds {
        DeedRow, Rows,
        DeedRowProps struct { deed, on_msg },
        RowsProps struct { deeds, on_msg },
    }
    slotlab_ui_kit::deeds::_DeedRowProps { deed, on_msg }
    slotlab_ui_kit::deeds::_RowsProps { deeds, on_msg }
    slotlab_ui_kit::dialog {
        DialogFrame,
        DialogFrameProps struct { name, title, lang, close, children, on_msg },
    }
    slotlab_ui_kit::dialog::_DialogFrameProps { children, lang, name, on_msg, title }
    slotlab_ui_kit::focus {
        focus_child, focused_child, keep_inside, on_left, step_among, use_cover, use_focus,
        use_page, use_start, use_visit,
    }
    slotlab_ui_kit::glyph {
        GlyphView, LOST, shape,
        GlyphViewProps struct { glyph },
    }
    slotlab_ui_kit::glyph::_GlyphViewProps { glyph }
    slotlab_ui_kit::icon {
        IconView,
        Icon enum {
            Start, Back, Play, Pause, Next, Skim, Sun, Moon, Menu, Left, Warning, Info, Check,
            Cross, Stop, Copy, File, Help, Terminal, Panel, Up, Down, Share, Undo, Redo, Edit, Feed,
            Book, Board, Trash, Plus, Power, Eye, Layers, Lens, Part, Window,
        },
        IconViewProps struct { icon, class },
    }
    slotlab_ui_kit::icon::_IconViewProps { icon }
    slotlab_ui_kit::input { sometimes, value }
    slotlab_ui_kit::keyboard { TABLE, begins_a_command, name, pressed, undo }
    slotlab_ui_kit::partition {
        LineLayer, PartitionNoteView,
        LineLayerProps struct { stage, on_msg },
        PartitionNoteProps struct { note, on_msg },
    }
    slotlab_ui_kit::partition::_LineLayerProps { on_msg, stage }
    slotlab_ui_kit::partition::_PartitionNoteProps { note, on_msg }
    slotlab_ui_kit::picture { SVG, pixels, png, stage }
    slotlab_ui_kit::term {
        RichText, Term, has_moved, remember,
        Glossary struct { lang, card, on_msg },
        RichTextProps struct { text },
        TermProps struct { id, text },
    }
    slotlab_ui_kit::term::_RichTextProps { text }
    slotlab_ui_kit::term::_TermProps { id }
    slotlab_ui_kit::wire {
        text,
        EngineLink struct { acts } impl { frame, hear, open, say },
    }
    slotlab_ui_panels {}
    slotlab_ui_panels::console {
        ConsoleView,
        ConsoleViewProps struct { console, lang, on_msg },
    }
    slotlab_ui_panels::console::_ConsoleViewProps { console, lang, on_msg }
    slotlab_ui_panels::editor {
        Editor,
        EditorProps struct { rail, lang, on_msg },
    }
    slotlab_ui_panels::editor::_EditorProps { lang, on_msg, rail }
    slotlab_ui_panels::files {
        FileTabs, FileTools,
        FilesProps struct { rail, lang, on_msg },
    }
    slotlab_ui_panels::files::_FilesProps { lang, on_msg, rail }
    slotlab_ui_panels::inspector {
        InspectorView,
        InspectorViewProps struct { open, inspector, nodes, lang, on_msg },
    }
    slotlab_ui_panels::inspector::_InspectorViewProps { inspector, lang, nodes, on_msg, open }
    slotlab_ui_panels::keys {
        KeysTab,
        KeysTabProps struct { keys, lang, on_msg },
    }
    slotlab_ui_panels::keys::_KeysTabProps { keys, lang, on_msg }
    slotlab_ui_panels::lines {
        Lines,
        LinesProps struct { console, on_msg },
    }
    slotlab_ui_panels::lines::_LinesProps { console, on_msg }
    slotlab_ui_panels::more {
        Languages, More,
        LanguagesProps struct { lang, on_msg },
        MoreProps struct { framed, lang, theme, on_msg },
    }
    slotlab_ui_panels::more::_LanguagesProps { lang, on_msg }
    slotlab_ui_panels::more::_MoreProps { lang, on_msg, theme }
    slotlab_ui_panels::name_field {
        NameField,
        NameFieldProps struct { label, name, done },
    }
    slotlab_ui_panels::name_field::_NameFieldProps { done, label, name }
    slotlab_ui_panels::prompt {
        Prompt,
        PromptProps struct { console, lang, on_msg },
    }
    slotlab_ui_panels::prompt::_PromptProps { console, lang, on_msg }
    slotlab_ui_panels::shelf {
        LabButton,
        LabButtonProps struct { shelf, lang, on_msg },
    }
    slotlab_ui_panels::shelf::_LabButtonProps { lang, on_msg, shelf }
    slotlab_ui_panels::splitter {
        Splitter,
        SplitterProps struct { height, most, lang, on_msg },
    }
    slotlab_ui_panels::splitter::_SplitterProps { height, lang, most, on_msg }
    slotlab_ui_panels::toast {
        ToastView, UndoButton,
        ToastProps struct { undo, on_msg },
        UndoButtonProps struct { undo, lang, on_msg },
    }
    slotlab_ui_panels::toast::_ToastProps { on_msg, undo }
    slotlab_ui_panels::toast::_UndoButtonProps { lang, on_msg, undo }
    slotlab_ui_panels::top {
        TopBar,
        TopBarProps struct { top, shelf, undo, open, framed, learns, lang, theme, on_msg },
    }
    slotlab_ui_panels::top::_TopBarProps {
        framed, lang, learns, on_msg, open, shelf, theme, top, undo,
    }
    slotlab_ui_stage {}
    slotlab_ui_stage::disc {
        DiscView,
        DiscViewProps struct { disc, on_msg, on_point },
    }
    slotlab_ui_stage::disc::_DiscViewProps { disc, on_msg, on_point }
    slotlab_ui_stage::embed {
        EmbedDialog,
        EmbedDialogProps struct { embed, reel, lang, on_msg },
    }
    slotlab_ui_stage::embed::_EmbedDialogProps { embed, lang, on_msg, reel }
    slotlab_ui_stage::hand {
        Carried, SlotCard, use_hands,
        CarriedProps struct { says, at, width },
        Hands struct { down, moved, up, cancel, press, at },
        SlotCardProps struct { card, lang, on_msg },
    }
    slotlab_ui_stage::hand::_CarriedProps { at, says, width }
    slotlab_ui_stage::hand::_SlotCardProps { card, lang, on_msg }
    slotlab_ui_stage::label { label }
    slotlab_ui_stage::menu {
        NodeMenu,
        NodeMenuProps struct { menu, lang, on_msg },
    }
    slotlab_ui_stage::menu::_NodeMenuProps { lang, menu, on_msg }
    slotlab_ui_stage::packet_menu {
        PacketMenu,
        PacketMenuProps struct { flight, on_msg, on_close },
    }
    slotlab_ui_stage::packet_menu::_PacketMenuProps { flight, on_close, on_msg }
    slotlab_ui_stage::packets {
        PacketShapes, PacketWays,
        PacketsProps struct { packets, on_point, on_open },
    }
    slotlab_ui_stage::packets::_PacketsProps { packets }
    slotlab_ui_stage::place { use_area, use_place }
    slotlab_ui_stage::pointed {
        Explained, Pointing, use_tip,
        ExplainedProps struct { what, says, on_point, on_press, grip, stop, covered, children },
        Pointed enum { Node(0), Packet(0), Arc(0), Trip(0), Key(0), Rail(0), Wall(0), Client },
        TipTrigger enum { Pointer, Focus },
    }
    slotlab_ui_stage::pointed::_ExplainedProps { children, on_point, says, what }
    slotlab_ui_stage::stage {
        StageView,
        StageViewProps struct { stage, packets, acts, lang, on_msg },
    }
    slotlab_ui_stage::stage::_StageViewProps { acts, lang, on_msg, packets, stage }
    slotlab_ui_stage::tip {
        Tip,
        TipProps struct { text, at, pointed },
    }
    slotlab_ui_stage::tip::_TipProps { at, pointed, text }
    slotlab_ui_stage::tools {
        StageTool,
        StageToolProps struct { tool, on_msg },
    }
    slotlab_ui_stage::tools::_StageToolProps { on_msg, tool }
    slotlab_ui_stage::traffic { Painter impl { paint } }
    slotlab_ui_stage::ways {
        Ways,
        WaysProps struct { ways, lang, on_picture, on_msg },
    }
    slotlab_ui_stage::ways::_WaysProps { lang, on_msg, on_picture, ways }
    slotlab_ui_story {}
    slotlab_ui_story::chapters {
        ChapterRow,
        ChapterRowProps struct { chapters, bar, lang, on_msg },
    }
    slotlab_ui_story::chapters::_ChapterRowProps { bar, chapters, lang, on_msg }
    slotlab_ui_story::class {
        ClassPanel,
        ClassPanelProps struct { class, telling, lang, on_msg },
    }
    slotlab_ui_story::class::_ClassPanelProps { class, lang, on_msg, telling }
    slotlab_ui_story::class::present {
        CountedView,
        CountedProps struct { question, choices, counts, other, moments, cause, lang, on_msg },
    }
    slotlab_ui_story::class::present::_CountedProps {
        cause, choices, counts, lang, moments, on_msg, other, question,
    }
    slotlab_ui_story::lanes {
        LaneView,
        LaneProps struct { timeline, on_msg },
    }
    slotlab_ui_story::lanes::_LaneProps { on_msg, timeline }
    slotlab_ui_story::lead {
        Lead,
        LeadProps struct {
            task, drafting, class, guest, advice, telling, card, steps, partition, caption, lang,
            on_msg,
        },
    }
    slotlab_ui_story::lead::_LeadProps {
        advice, caption, card, class, guest, lang, on_msg, partition, steps, task, telling,
    }
    slotlab_ui_story::loupe {
        LoupeView,
        LoupeViewProps struct { loupe },
    }
    slotlab_ui_story::loupe::_LoupeViewProps { loupe }
    slotlab_ui_story::picker {
        Picker,
        PickerItem struct { name, says, chosen, msg },
        PickerProps struct { class, shows, spoken, name, all, on_msg },
    }
    slotlab_ui_story::picker::_PickerProps { all, class, name, on_msg, shows, spoken }
    slotlab_ui_story::runs {
        RunMenu,
        RunMenuProps struct { label, lang, on_msg },
    }
    slotlab_ui_story::runs::_RunMenuProps { label, lang, on_msg }
    slotlab_ui_story::speed {
        SpeedMenu,
        SpeedMenuProps struct { tempo, lang, on_msg },
    }
    slotlab_ui_story::speed::_SpeedMenuProps { lang, on_msg, tempo }
    slotlab_ui_story::status {
        Notice, Status,
        NoticeProps struct { notice, lang, on_msg },
        StatusProps struct { caption },
    }
    slotlab_ui_story::status::_NoticeProps { lang, notice, on_msg }
    slotlab_ui_story::status::_StatusProps { caption }
    slotlab_ui_story::steps {
        NextStep, StepsList,
        NextStepProps struct { lang, steps, on_msg },
        StepsListProps struct { steps, lang, on_msg },
    }
    slotlab_ui_story::steps::_NextStepProps { lang, on_msg, steps }
    slotlab_ui_story::steps::_StepsListProps { lang, on_msg, steps }
    slotlab_ui_story::story_card {
        StoryCardView,
        StoryCardProps struct { card, lang, on_msg },
    }
    slotlab_ui_story::story_card::_StoryCardProps { card, lang, on_msg }
    slotlab_ui_story::symbol {
        Symbol,
        SymbolProps struct { part },
    }
    slotlab_ui_story::symbol::_SymbolProps { part }
    slotlab_ui_story::telling {
        TellingView,
        TellingProps struct { telling, lang, on_msg },
    }
    slotlab_ui_story::telling::_TellingProps { lang, telling }
    slotlab_ui_story::timeline {
        TimelineRow,
        TimelineRowProps struct { timeline, transport, moment, lang, track, on_msg },
    }
    slotlab_ui_story::timeline::_TimelineRowProps {
        lang, moment, on_msg, timeline, track, transport,
    }
    slotlab_ui_story::track {
        Track,
        TrackProps struct { timeline, head, clock, lang, track, on_msg },
    }
    slotlab_ui_story::track::_TrackProps { clock, head, lang, on_msg, timeline, track }
    slotlab_ui_story::transport {
        Clock, Transport,
        ClockProps struct { clock, pace, past, lang, on_msg },
        TransportProps struct { playing, lang, on_msg },
    }
    slotlab_ui_story::transport::_ClockProps { clock, lang, on_msg, pace, past }
    slotlab_ui_story::transport::_TransportProps { lang, on_msg, playing }
    slotlab_ui_story::writes {
        WritesLegend,
        WritesLegendProps struct { writes, lang },
    }
    slotlab_ui_story::writes::_WritesLegendProps { lang, writes }
}
